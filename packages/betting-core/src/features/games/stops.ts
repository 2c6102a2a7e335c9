// Stops and opens games. A stop ends where it was made: a market remembers the strongest `STOP` since it was last open, and
// only the same or a stronger side opens it.

import { noteClosing } from "./note-closing.ts";
import { present } from "../../base/present.ts";
import type { BookState } from "../../state/book-state.ts";
import { type GameRecord, NONE, setDesk, STOP } from "../../state/tables/game-record.ts";
import { trusted } from "../../base/units.ts";
import type { GameStatus } from "../../views.ts";

const EVENTS = { open: "gameResumed", suspended: "gameSuspended", closed: "gameClosed" } as const;

/** The statuses of a game without a result. */
export type LiveStatus = keyof typeof EVENTS;

/** A closed game stays closed, but remembers a stronger stop. @returns whether anything changed */
export function stopGame(
  state: BookState,
  game: GameRecord,
  to: "suspended" | "closed",
  by: number,
  reason?: string,
): boolean {
  if (game.result !== null) return false;
  const before = game.desk?.stop ?? by;
  const stop = Math.max(before, by);
  const status = game.status === "closed" ? game.status : to;
  if (status === game.status && stop === before) return false;
  const showsOtherReason = status === "suspended" && game.reason !== (reason ?? null);
  if (status !== game.status || showsOtherReason) moveStatus(state, game, status, stop, reason);
  else state.games.amend(game.text.id, (record) => setDesk(record, { stop }));
  return true;
}

/** Opens a game unless a stronger side stopped it. @returns whether it did */
export function reopenGame(state: BookState, game: GameRecord, by: number): boolean {
  if (game.result !== null || game.status === "open" || (game.desk?.stop ?? STOP.hand) > by) return false;
  moveStatus(state, game, "open", STOP.none);
  return true;
}

/** The status for bets and cash-outs. The tick that stops a game may still be on its way; its time has passed all the same. */
export function statusAt(game: GameRecord, at: number): GameStatus {
  const { status, desk } = game;
  if (status !== "open") return status;
  if (hasPassed(game.text.closesAt, at)) return "closed";
  return desk !== null && hasPassed(desk.validUntil, at) ? "suspended" : status;
}

export function hasPassed(deadline: number, at: number): boolean {
  return deadline !== NONE && at >= deadline;
}

function moveStatus(
  state: BookState,
  { text }: GameRecord,
  status: LiveStatus,
  stop: number,
  reason?: string,
): void {
  if (status === "closed") noteClosing(state, text.id);
  const shown = status === "suspended" ? reason : undefined;
  const { version } = state.games.change(text.id, (game) => {
    game.status = status;
    game.reason = shown ?? null;
    game.closedAt = status === "closed" ? state.at : NONE;
    setDesk(game, status === "open" ? { stop } : { stop, stoppedIndex: state.index });
  });
  state.events.push({
    type: EVENTS[status],
    gameId: trusted(text.id),
    version,
    status,
    ...present("reason", shown),
  });
}
