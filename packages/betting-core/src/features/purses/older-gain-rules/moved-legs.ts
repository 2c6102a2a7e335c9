// The legs of a multiple that took moved odds: see moved-odds.ts.

import type { BookState } from "../../../all-features/book-state.ts";
import { type MovedOdds, movedOddsOf } from "./moved-odds.ts";
import { reviewsWins } from "./review-wins.ts";
import type { MultipleRecord } from "../../multiples/multiple-record.ts";

/** Lost and void picks gain nothing, so they are left out. */
export function movedLegsOf(state: BookState, multiple: MultipleRecord): MovedOdds[] {
  if (!reviewsWins(state)) return [];
  const placed = { at: multiple.placedAt, index: multiple.index };
  const found: MovedOdds[] = [];
  for (const { odds, picks } of multiple.parts.flat()) {
    for (const pick of picks) {
      if (pick.grade === "lost" || pick.grade === "void") continue;
      const moved =
        multiple.movedLegs?.find(({ game }) => game === pick.game) ??
        movedOddsOf(state, pick, placed, picks.length === 1 ? odds : undefined);
      if (moved !== undefined) found.push(moved);
    }
  }
  return found;
}

/** A market's prices may go to the archive before the last leg has its result, so the multiple keeps what they show. */
export function withMovedLegs(state: BookState, multiple: MultipleRecord): MultipleRecord {
  const movedLegs = movedLegsOf(state, multiple);
  return movedLegs.length === 0 ? multiple : { ...multiple, movedLegs };
}
