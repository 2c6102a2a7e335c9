// @module-tag feature
// What must hold between the decisions of each type of market. A new type is tested without a line here.

import { describe, expect, it } from "vitest";
import { type Command, type Score, versionNeeded } from "../../src/index.ts";
import { decidedOutcomes, type ScoreSoFar } from "../../src/markets/decided-outcomes.ts";
import { isAbove } from "../../src/markets/facts.ts";
import { gradeMarket } from "../../src/markets/grade-market.ts";
import { defaultPushBp, hasQuarterLine, kindFault, placesOf } from "../../src/markets/market-kind.ts";
import type { MarketKind } from "../../src/kernel/games/market-kind.ts";
import { outcomeNames } from "../../src/markets/market-names.ts";
import { MARKET_TYPES } from "../../src/kernel/games/market-kind.ts";
import { MARKETS } from "../../src/markets/market-types.ts";

const scoresOf = (goals: readonly number[]): Score[] =>
  goals.flatMap((home) => goals.map((away): Score => [home, away]));

const SCORES = scoresOf([0, 1, 2, 3]);
const FURTHER_IN_HALF = scoresOf([0, 1, 2, 3, 4]);
const FURTHER_GOALS = scoresOf([0, 1, 2, 3, 4, 5, 6, 20]);
const QUARTER_LINES = [-8, -6, -3, 0, 1, 2, 4, 7, 8, 10, 12];

const KINDS: MarketKind[] = MARKET_TYPES.filter((type) => MARKETS[type].gradedBy !== "order").flatMap(
  (type) =>
    [{ type }, ...QUARTER_LINES.map((line) => ({ type, line }))].filter((kind) => !kindFault(kind, 2)),
);

const outcomesOf = (kind: MarketKind): number => outcomeNames(kind, ["Home", "Away"]).length;

/** The grades at each way in which the match can still end. An open first half ends now, or with the match. */
function endingsFrom(kind: MarketKind, { score: [home, away], halfTime }: ScoreSoFar) {
  return FURTHER_GOALS.flatMap(([more, others]) => {
    const score: Score = [home + more, away + others];
    const halves: Score[] = halfTime
      ? [halfTime]
      : FURTHER_IN_HALF.map(([one, other]): Score => [home + one, away + other]).filter(
          (half) => !isAbove(half, score),
        );
    return (MARKETS[kind.type].gradedBy === "bothScores" ? halves : [halfTime ?? score]).map(
      (half) => gradeMarket(kind, { state: "final", score, halfTime: half }, outcomesOf(kind))!,
    );
  });
}

const positions = (kind: MarketKind): number[] => Array.from({ length: outcomesOf(kind) }, (_, at) => at);

describe.each(MARKET_TYPES.filter((type) => MARKETS[type].gradedBy !== "order"))("the type %s", (type) => {
  const kinds = KINDS.filter((kind) => kind.type === type);

  it("has a kind that these laws try", () => {
    expect(kinds).not.toEqual([]);
  });

  it("calls an outcome decided exactly if it cannot both win and lose any more", () => {
    const standings = SCORES.flatMap((score) => [{ score }, { score, halfTime: score }]);
    for (const kind of kinds) {
      for (const standing of standings) {
        const endings = endingsFrom(kind, standing);
        const isOpen = (at: number): boolean =>
          endings.some((grades) => grades[at] === "won" || grades[at] === "halfWon") &&
          endings.some((grades) => grades[at] === "lost" || grades[at] === "halfLost");
        const bits = decidedOutcomes(kind, standing, outcomesOf(kind));
        const decided = positions(kind).filter((at) => (bits >> at) & 1);
        expect({ kind, standing, decided }).toEqual({
          kind,
          standing,
          decided: positions(kind).filter((at) => !isOpen(at)),
        });
      }
    }
  });

  it("keeps its grades in an abandoned match exactly if no further goal could change them", () => {
    // A quarter line is two bets, of which one can stand while the other is void.
    for (const kind of kinds.filter((each) => !hasQuarterLine(each))) {
      for (const score of [...SCORES, [4, 3] as const]) {
        const [first, ...others] = endingsFrom(kind, { score });
        const stands = others.every((grades) => grades.join() === first!.join());
        const grades = gradeMarket(kind, { state: "abandoned", score }, outcomesOf(kind));
        expect({ kind, score, grades }).toEqual({
          kind,
          score,
          grades: stands ? first : positions(kind).map(() => "void"),
        });
      }
    }
  });

  it("grades each outcome that it names, and has as many winners as it declares", () => {
    for (const kind of kinds) {
      const endings = endingsFrom(kind, { score: [0, 0] });
      expect(new Set(endings.map(({ length }) => length))).toEqual(new Set([outcomesOf(kind)]));
      const winners = endings.map((grades) => grades.filter((grade) => grade === "won").length);
      expect(Math.max(...winners)).toBe(placesOf(kind));
    }
  });

  // A tie in the score of a market on the winner is broken by facts that these endings lack.
  if (MARKETS[type].gradedBy !== "winner")
    it("is in builders, and priced without a push, only where no stake can go back", () => {
      for (const kind of kinds) {
        const isPlain = endingsFrom(kind, { score: [0, 0] })
          .flat()
          .every((grade) => grade === "won" || grade === "lost");
        const { inBuilders } = MARKETS[type];
        const isInBuilders =
          inBuilders === "always" || (inBuilders === "atHalfLines" && Math.abs(kind.line! % 4) === 2);
        expect({ kind, isSafe: isPlain || !isInBuilders }).toEqual({ kind, isSafe: true });
        expect({ kind, hasPush: defaultPushBp(kind) > 0 }).toEqual({ kind, hasPush: !isPlain });
      }
    });
});

it("a book of a released version takes only the types that its release can read", () => {
  const needs = (type: string): number =>
    versionNeeded({ type: "putFixture", markets: [{ type, pricing: {} }] } as unknown as Command);
  const takenAt = (version: number): string[] => MARKET_TYPES.filter((type) => needs(type) <= version);
  const ofVersion2 = [
    "1x2",
    "doubleChance",
    "drawNoBet",
    "total",
    "handicap",
    "europeanHandicap",
    "bothScore",
    "correctScore",
    "halfFull",
    "outright",
  ];
  expect([takenAt(1), takenAt(2), takenAt(3)]).toEqual([[], ofVersion2, [...ofVersion2, "winner"]]);
});
