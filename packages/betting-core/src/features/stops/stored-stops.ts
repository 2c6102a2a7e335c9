// Which of the stored stops stand on a market or a match. The first one is the one that customers see.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { STOP_CAUSES } from "../../kernel/games/stop-cause.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { NO_STOPS, type Stop, stands } from "./stop.ts";

export function storedStopsOn(
  state: BookState,
  game: GameRecord,
  fixture: FixtureRecord | undefined,
): readonly Stop[] {
  const { id } = game.text;
  const own = state.marketStops.of(id);
  const ofMatch = fixture?.stops ?? NO_STOPS;
  const isCovered = state.emergency.covers(game);
  if (ofMatch.length === 0 && !isCovered) return own;
  // Customers should not read about odds while the whole match is stopped.
  const [sureWin, others] = [own.filter(isSureWin), own.filter((stop) => !isSureWin(stop))];
  const standing = ofMatch.filter((stop) => stands(stop, state.at, id));
  return [...others, ...inOrder(state, standing, isCovered), ...sureWin];
}

export function storedStopsOfMatch(state: BookState, { id, stops = NO_STOPS }: FixtureRecord): Stop[] {
  const standing = stops.filter((stop) => stands(stop, state.at));
  return inOrder(state, standing, state.emergency.coversMatch(id));
}

/** By cause, and the newest first. */
function inOrder({ emergency }: BookState, stops: readonly Stop[], isCovered: boolean): Stop[] {
  const all = stops.toReversed();
  if (isCovered && emergency.standing !== undefined) {
    const { owners, reason, at } = emergency.standing;
    all.push({ cause: "emergency", owner: owners.join(", "), reason, index: emergency.pulledIndex, at });
  }
  return all.sort((one, other) => STOP_CAUSES.indexOf(one.cause) - STOP_CAUSES.indexOf(other.cause));
}

function isSureWin({ cause }: Stop): boolean {
  return cause === "sureWin";
}

/** A game that has a result needs no stop any more. */
export function forgetStops({ marketStops }: BookState, gameId: number, isFirstResult: boolean): void {
  if (isFirstResult) marketStops.remove(gameId);
}
