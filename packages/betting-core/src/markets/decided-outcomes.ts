// The outcomes that a match in play has decided: they cannot lose any more, or cannot win.

import type { Score } from "./facts.ts";
import { lineOf, type MarketKind, QUARTERS } from "./market-kind.ts";

/** What is known of a match that is not over. */
export interface Standing {
  readonly score: Score;
  /** Known once the first half is over. */
  readonly halfTime?: Score;
}

/** Returns the decided outcomes as a set of bits, in which the first outcome has the lowest bit. */
export function decidedOutcomes(kind: MarketKind, standing: Standing, outcomes: number): number {
  let decided = 0;
  for (let position = 0; position < outcomes; position++) {
    if (isDecidedAt(kind, standing, position)) decided |= 1 << position;
  }
  return decided;
}

function isDecidedAt(
  kind: MarketKind,
  { score: [home, away], halfTime }: Standing,
  position: number,
): boolean {
  // A live score counts games, and says nothing of sets.
  if (kind.period === "sets") return false;
  if (kind.period === "firstHalf" && halfTime !== undefined) return true;
  if (kind.type === "total") return (home + away) * QUARTERS >= lineOf(kind);
  if (kind.type === "bothScore") return home > 0 && away > 0;
  if (kind.type === "halfFull")
    return halfTime !== undefined && Math.floor(position / 3) !== 1 - Math.sign(halfTime[0] - halfTime[1]);
  if (kind.type !== "correctScore") return false;
  const side = lineOf(kind) / QUARTERS + 1;
  if (Math.max(home, away) >= side) return true;
  return position < side * side && (Math.floor(position / side) < home || position % side < away);
}
