// Which outcomes a goal has favoured. It needs no prices, so it also judges a match that has no model.

import type { Score } from "../kernel/base/refusal-details.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { paidFor } from "../kernel/settlement/grade.ts";
import { gradeMarket } from "./grade-market.ts";

/** In about so many of 1000 halves, a side scores 0, 1, 2 … goals. */
const MORE_GOALS = [496, 348, 122, 28, 5, 1];

/**
 * Gives each outcome 1 if the new score has raised its chance, −1 if it has lowered it, and otherwise 0.
 *
 * @param halfTime it is undefined for a goal in the first half
 */
export function effectOfGoal(
  kind: MarketKind,
  outcomes: number,
  [before, after]: readonly [Score, Score],
  halfTime: Score | undefined,
): number[] {
  const was = worthsAt(kind, outcomes, before, halfTime);
  return worthsAt(kind, outcomes, after, halfTime).map((worth, position) =>
    Math.sign(worth - was[position]!),
  );
}

/** What an even bet on each outcome returns over the usual endings, in no particular unit. */
function worthsAt(kind: MarketKind, outcomes: number, now: Score, known: Score | undefined): number[] {
  const worths = Array.from({ length: outcomes }, () => 0);
  for (const [home, ofHome] of MORE_GOALS.entries())
    for (const [away, ofAway] of MORE_GOALS.entries()) {
      const score: Score = [now[0] + home, now[1] + away];
      const halfTime = known ?? (kind.period === "firstHalf" ? score : now);
      const grades = gradeMarket(kind, { state: "final", score, halfTime }, outcomes);
      for (let position = 0; position < outcomes; position++)
        worths[position]! += ofHome * ofAway * paidFor(grades?.[position] ?? "void", 2, 4);
    }
  return worths;
}
