// Adds and ends the stops of a single market, from version 10 on.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { ResumeGame, StatusCommand } from "../../kernel/games/change-status.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { StopCause } from "../../kernel/games/stop-cause.ts";
import { followStops, takenOver } from "../fixtures/follow-fixture.ts";
import { resumeMarket, resumeRefusal } from "../fixtures/hooks.ts";
import { newStop, withStop } from "../stops/stop.ts";
import { storedStopsOn } from "../stops/stored-stops.ts";
import { storeMatchStops } from "./match-stops.ts";
import { emergencyRefusal, endedByResume, exceptFromEmergency } from "./resume.ts";

/** @returns false if its owner has such a stop there already, or the game has a result */
export function stopMarket(
  state: BookState,
  { text: { id }, result }: GameRecord,
  cause: StopCause,
  owner: string,
  reason: string | undefined,
): boolean {
  const stops = state.marketStops.of(id);
  if (result !== null || stops.some((stop) => stop.cause === cause && stop.owner === owner)) return false;
  state.marketStops.put(id, withStop(stops, newStop(state, cause, owner, reason)));
  followStops(state, id);
  return true;
}

/** Decides `suspendGame` and `resumeGame` in the kernel's place. */
export function changeMarketStops(
  state: BookState,
  game: GameRecord,
  command: StatusCommand,
): Rejection | boolean | undefined {
  const isRunning = game.status === "open" || game.status === "suspended";
  if (state.version < SINCE.stops || command.type === "closeGame" || !isRunning) return undefined;
  const refusal = takenOver(state.fixtures.of(game), command);
  if (refusal !== undefined) return refusal;
  if (command.type === "suspendGame") return stopMarket(state, game, "staff", command.actor, command.reason);
  if (command.afterRestore !== true)
    return (
      emergencyRefusal(state, command) ?? resumeRefusal(state, game, command) ?? resume(state, game, command)
    );
  const hasEnded = state.marketStops.end(game.text.id, ["restore"]);
  followStops(state, game.text.id);
  return hasEnded;
}

/** The stops of the match go on for its other markets. */
function resume(state: BookState, game: GameRecord, command: ResumeGame): boolean {
  const { id } = game.text;
  const fixture = state.fixtures.of(game);
  const standing = storedStopsOn(state, game, fixture);
  const ended = endedByResume(standing);
  // Whoever opens one market of a match that staff have suspended trades it by hand, and needs no word from the feed.
  if (ended.some((stop) => stop.cause === "staff" && fixture?.stops?.includes(stop)))
    ended.push(...standing.filter(({ cause }) => cause === "silentFeed"));
  const causes = ended.map(({ cause }) => cause);
  if (causes.includes("emergency")) exceptFromEmergency(state, "games", id);
  state.marketStops.end(id, causes);
  if (fixture?.stops?.some((stop) => ended.includes(stop)) === true) {
    const stops = fixture.stops.map((stop) =>
      ended.includes(stop) ? { ...stop, except: [...(stop.except ?? []), id] } : stop,
    );
    storeMatchStops(state, fixture, stops);
  }
  return resumeMarket(state, state.games.get(id) as GameRecord, command) || ended.length > 0;
}
