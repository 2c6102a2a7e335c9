// Whether a match decides who goes through, and who did. Both follow from the present facts, and so from each correction.

import { sportOf } from "../../markets/sport.ts";
import { type TiePart, tieResult, winnerOf } from "../../markets/tie.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { partsOfTie } from "../fixtures/tie-markets.ts";

/** This holds for a single knock-out match, for a second leg, and for a fixture that stands for a whole tie. */
export function decidesWhoGoesThrough({ stage, tie }: FixtureRecord): boolean {
  if (tie === undefined) return stage === "knockOut";
  return tie.leg === undefined || (tie.leg === 2 && tie.bestOf === undefined);
}

/** The side of this fixture that has won it, or its tie. Undefined as long as the facts do not say. */
export function whoWentThrough(state: BookState, fixture: FixtureRecord): 1 | 2 | undefined {
  const { stage, tie, facts } = fixture;
  const sport = sportOf(fixture);
  if (tie === undefined) {
    const match: TiePart = { leg: undefined, facts, isSwapped: false };
    return stage === "knockOut" ? winnerOf(match, sport) : undefined;
  }
  const result = tieResult(tie, sport, partsOfTie(state, fixture, fixture));
  return typeof result === "number" ? result : undefined;
}
