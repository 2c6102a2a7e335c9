// Changes the status of games. A market remembers the strongest `STOP` since it was last open, and only the same or a
// stronger side can open it again. From version 10 on, that matters only for a closed market: a suspension follows from
// the stops of features/stops.

import { present } from "../base/present.ts";
import { trusted } from "../base/units.ts";
import type { KernelState } from "../state.ts";
import type { GameStatus } from "../views.ts";
import { type GameRecord, NONE, setTrading } from "./game-record.ts";
import { SINCE } from "../base/versions.ts";
import type { StopCause } from "./stop-cause.ts";

const EVENTS = { open: "gameResumed", suspended: "gameSuspended", closed: "gameClosed" } as const;

/** The statuses of a game without a result. */
export type LiveStatus = keyof typeof EVENTS;

/**
 * Suspends or closes a game. A closed game stays closed, but remembers a stronger stop. @returns whether anything
 * changed
 */
export function stopGame(
  state: KernelState,
  game: GameRecord,
  to: "suspended" | "closed",
  by: number,
  reason?: string,
  cause?: StopCause,
): boolean {
  if (game.result !== null) return false;
  const before = game.trading?.stop ?? by;
  const stop = Math.max(before, by);
  const status = game.status === "closed" ? game.status : to;
  if (status === game.status && stop === before) return false;
  const showsOtherReason = status === "suspended" && game.reason !== (reason ?? null);
  if (status !== game.status || showsOtherReason) moveStatus(state, game, status, stop, reason, cause);
  else state.games.amend(game.text.id, (record) => setTrading(record, { stop }));
  return true;
}

/**
 * Returns the status that counts for bets and cash-outs. A deadline counts once it has passed, even before the tick
 * that stops the game.
 */
export function statusAt(state: KernelState, game: GameRecord, at: number): GameStatus {
  const { status, trading } = game;
  if (status !== "open") return status;
  if (hasPassed(game.text.closesAt, at)) return "closed";
  if (state.freezes.hasGame(game) || (trading !== null && hasPassed(trading.validUntil, at)))
    return "suspended";
  for (const hook of state.hooks.suspendsGame) if (hook(state, game, at)) return "suspended";
  return status;
}

export function hasPassed(deadline: number, at: number): boolean {
  return deadline !== NONE && at >= deadline;
}

export function moveStatus(
  state: KernelState,
  { text }: GameRecord,
  status: LiveStatus,
  stop: number,
  reason?: string,
  cause?: StopCause,
): void {
  if (status === "closed") for (const hook of state.hooks.gameClosing) hook(state, text.id);
  const shown = status === "suspended" ? reason : undefined;
  const { version } = state.games.change(text.id, (game) => {
    game.status = status;
    game.reason = shown ?? null;
    game.closedAt = status === "closed" ? state.at : NONE;
    setTrading(game, status === "open" ? { stop } : { stop, stoppedIndex: state.index });
  });
  state.events.push({
    type: EVENTS[status],
    gameId: trusted(text.id),
    version,
    status,
    ...present("reason", shown),
    ...(status === "suspended" && state.version >= SINCE.stops && present("stopCause", cause)),
  });
}
