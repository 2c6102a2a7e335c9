// The outcomes that a match in play has decided: they cannot lose any more, or cannot win.

import type { Score } from "../kernel/base/refusal-details.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { lineOf, QUARTERS } from "./market-kind.ts";
import { MARKETS } from "./market-types.ts";

/** What is known of a match that is not over. */
export interface ScoreSoFar {
  readonly score: Score;
  /** Known once the first half is over. */
  readonly halfTime?: Score;
}

/** Returns the decided outcomes as a set of bits, in which the first outcome has the lowest bit. */
export function decidedOutcomes(kind: MarketKind, standing: ScoreSoFar, outcomes: number): number {
  let decided = 0;
  for (let position = 0; position < outcomes; position++) {
    if (isDecidedAt(kind, standing, position)) decided |= 1 << position;
  }
  return decided;
}

function isDecidedAt(kind: MarketKind, standing: ScoreSoFar, position: number): boolean {
  // A live score counts games, and says nothing of sets.
  if (kind.period === "sets") return false;
  if (kind.period === "firstHalf" && standing.halfTime !== undefined) return true;
  return MARKETS[kind.type].isDecided(standing, lineOf(kind) / QUARTERS, position);
}
