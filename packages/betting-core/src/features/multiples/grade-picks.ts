// Reads the grades of a multiple's picks from their games.

import { DEDUCTION_MAX } from "../../markets/deduction.ts";
import type { Grade } from "../../markets/grade.ts";
import type { BookState } from "../../state/book-state.ts";
import { gradeUnder } from "../../state/payouts/payout-rule.ts";
import type { MultipleRecord } from "./multiple-record.ts";
import type { GradedPick, Leg } from "./payout.ts";

type Parts = MultipleRecord["parts"];

/** Returns the parts with the games' present grades. Unchanged parts, legs and picks keep their objects. */
export function gradedParts(state: BookState, { parts, index }: MultipleRecord): Parts {
  const gradedLeg = (leg: Leg): Leg => {
    const picks = mapSame(leg.picks, (pick) => gradedPick(state, pick, index));
    return picks === leg.picks ? leg : { odds: leg.odds, picks };
  };
  return mapSame(parts, (part) => mapSame(part, gradedLeg));
}

/** @param placedIndex the multiple's log index; only later withdrawals deduct, as for a single bet */
function gradedPick({ games, multipleGames }: BookState, pick: GradedPick, placedIndex: number): GradedPick {
  const { game, position } = pick;
  // The game is archived, so the pick keeps its stored grade.
  if (multipleGames.get(game) === undefined) return pick;
  const { result, withdrawn } = games.get(game)!;
  let grade: Grade | undefined = result === null ? undefined : gradeUnder(result, position);
  let deduction = 0;
  for (const withdrawal of withdrawn) {
    if (withdrawal.outcome === position) {
      grade = "void";
      deduction = 0;
      break;
    }
    if (withdrawal.index > placedIndex)
      deduction = Math.min(DEDUCTION_MAX, deduction + (withdrawal.deduction ?? 0));
  }
  if (grade === pick.grade && deduction === pick.deduction) return pick;
  return { game, position, grade, deduction };
}

/** Works like `map`, but returns the list itself if no item changes. */
function mapSame<Item>(items: readonly Item[], change: (item: Item) => Item): readonly Item[] {
  let changed: Item[] | undefined;
  for (let at = 0; at < items.length; at++) {
    const item = change(items[at]!);
    if (item !== items[at]) (changed ??= items.slice())[at] = item;
  }
  return changed ?? items;
}
