// The markets that follow a tie, whichever of its fixtures they belong to.

import type { BookState } from "../book-state.ts";
import type { FixtureRecord } from "./fixtures-table.ts";
import type { GameRecord } from "./game-record.ts";

export function followsTie(fixture: FixtureRecord | undefined, { text }: GameRecord): boolean {
  return fixture?.tieMarkets?.some((id) => id === text.id) === true;
}

/** The other fixtures of a fixture's tie, oldest first. */
export function restOfTie({ fixtures }: BookState, { id, tie }: FixtureRecord): FixtureRecord[] {
  return tie === undefined ? [] : fixtures.ofTie(tie.ref).filter((other) => other.id !== id);
}

/** The ids of the markets of the other fixtures that follow the tie. Some may be in the archive. */
export function tieMarketsElsewhere(state: BookState, fixture: FixtureRecord): number[] {
  return restOfTie(state, fixture).flatMap(({ tieMarkets = [] }) => tieMarkets);
}
