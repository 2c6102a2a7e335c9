// @module-tag feature
// The listed scores stand for all scores.

import { expect, test } from "vitest";
import { GOALS_KNOWN_MAX, LINE_MAX, scoreGradesOf, SCORES } from "../../src/features/risk/endings.ts";
import { gradeMarket, kindFault, MARKET_TYPES, type MarketKind, type Score } from "../../src/index.ts";
import { MARKETS } from "../../src/markets/market-types.ts";

const QUARTERS = Array.from({ length: 8 * LINE_MAX + 1 }, (_, at) => at - 4 * LINE_MAX);
const KINDS = MARKET_TYPES.filter((type) => MARKETS[type].gradedBy === "score")
  .flatMap((type): MarketKind[] => [{ type }, ...QUARTERS.map((line) => ({ type, line }))])
  .filter((kind) => kindFault(kind, 2) === undefined);

function gradesAt(score: Score): string {
  return KINDS.map((kind) => gradeMarket(kind, { state: "final", score }, 0)).join();
}

test("every score up to 20–20 grades all markets as a listed one does, which the live score does not rule out", () => {
  const listed = Map.groupBy(SCORES, gradesAt);
  const scores = Array.from({ length: 21 * 21 }, (_, at): Score => [Math.floor(at / 21), at % 21]);
  const unmatched = scores.filter((score) => {
    const isPossible = (twin: Score): boolean =>
      twin.every((goals, side) => goals >= Math.min(score[side]!, GOALS_KNOWN_MAX));
    return listed.get(gradesAt(score))?.some(isPossible) !== true;
  });
  expect(unmatched).toEqual([]);
});

test("a longer line has no grades by score", () => {
  const kinds = [4 * LINE_MAX, 4 * LINE_MAX + 1, -4 * LINE_MAX - 1].map(
    (line) => ({ type: "handicap", line }) as const,
  );
  expect(kinds.map((kind) => scoreGradesOf(kind, 2) !== undefined)).toEqual([true, false, false]);
});
