// The markets that follow a tie, whichever of its fixtures they belong to.

import { sportOf } from "../../markets/sport.ts";
import type { Tie, TiePart } from "../../markets/tie.ts";
import type { BookState } from "../book-state.ts";
import type { FixtureRecord } from "./fixtures-table.ts";
import type { GameRecord } from "./game-record.ts";
import { sidesOrder } from "./shared-sides.ts";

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

/** The fixtures of a tie as one of them sees them. One whose sides have become others does not count. */
export function partsOfTie(state: BookState, fixture: FixtureRecord, changed: FixtureRecord): TiePart[] {
  return state.fixtures.ofTie((fixture.tie as Tie).ref).flatMap((stored): TiePart[] => {
    const order = stored.id === fixture.id ? "same" : sidesOrder(state, fixture, stored);
    const { tie, facts } = stored.id === changed.id ? changed : stored;
    return order === undefined ? [] : [{ leg: tie?.leg, facts, isSwapped: order === "swapped" }];
  });
}

/** Whether this is one leg of a football tie whose other leg the book cannot find. Its score does not say who qualifies. */
export function isLoneLeg(fixture: FixtureRecord): boolean {
  return fixture.stage === "series" && fixture.tie === undefined && sportOf(fixture) === "football";
}
