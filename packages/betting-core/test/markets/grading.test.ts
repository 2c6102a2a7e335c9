// Which facts grade which market, as docs/reference/betting-rules.md says. Lines count quarters.

import { describe, expect, test } from "vitest";
import { decidedOutcomes } from "../../src/markets/decided-outcomes.ts";
import { isDeduction } from "../../src/kernel/settlement/deduction.ts";
import type { Facts } from "../../src/kernel/base/refusal-details.ts";
import { factsForMarket } from "../../src/markets/facts.ts";
import { gradeAtAnyHalfTime, gradeMarket } from "../../src/markets/grade-market.ts";
import { readGrade } from "../../src/kernel/settlement/grade.ts";
import type { MarketKind } from "../../src/kernel/games/market-kind.ts";

const RESULT: MarketKind = { type: "1x2" };
const FIRST_HALF: MarketKind = { type: "1x2", period: "firstHalf" };
const SETS: MarketKind = { ...total(2.5), period: "sets" };

function total(goals: number): MarketKind {
  return { type: "total", line: 4 * goals };
}

test.each<[string, MarketKind, Facts]>([
  ["the result stays open at half-time", RESULT, { state: "halfTime", halfTime: [1, 0], score: [1, 0] }],
  ["the result stays open if only the winner is known", RESULT, { state: "final", winner: 1 }],
  [
    "the first half stays open without its score, even after 0-0",
    FIRST_HALF,
    { state: "final", score: [0, 0] },
  ],
])("%s", (_, kind, facts) => {
  expect(gradeMarket(kind, facts, 3)).toBeUndefined();
});

test("the score grades the result, also if the facts have an order of finish", () => {
  const facts: Facts = { state: "final", score: [0, 1], order: [[2], [1]] };
  expect(gradeMarket(RESULT, facts, 3)).toEqual(["lost", "lost", "won"]);
});

test("the grader names an argument that is not a market, or not facts", () => {
  expect(() => gradeMarket("1x2" as never, { state: "final" }, 3)).toThrow("kind must be a market");
  expect(() => gradeMarket(RESULT, [2, 1] as never, 3)).toThrow("facts must be facts");
});

describe("a total of sets", () => {
  test("is graded by the sets, and not by the games", () => {
    expect(gradeMarket(SETS, { state: "final", score: [12, 7], sets: [2, 0] }, 2)).toEqual(["lost", "won"]);
  });

  test("is not decided by the games of a live score", () => {
    expect(decidedOutcomes(total(2.5), { score: [6, 4] }, 2)).toBe(0b11);
    expect(decidedOutcomes(SETS, { score: [6, 4] }, 2)).toBe(0);
  });
});

describe("in a cricket match that the away side wins with fewer runs", () => {
  const facts: Facts = { state: "final", score: [180, 150], halfTime: [90, 70], winner: 2 };
  const gradesOf = (kind: MarketKind, outcomes: number, given = facts) =>
    gradeMarket(kind, factsForMarket(kind, given, "cricket"), outcomes);

  test("the result follows the named winner", () => {
    expect(gradesOf(RESULT, 3)).toEqual(["lost", "lost", "won"]);
  });

  test("markets on runs follow the runs", () => {
    expect(gradesOf({ type: "handicap", line: 4 * -20.5 }, 2)).toEqual(["won", "lost"]);
    expect(gradesOf({ type: "bothScore" }, 2)).toEqual(["won", "lost"]);
  });

  test("markets that need the half-time score follow the runs", () => {
    expect(gradesOf(FIRST_HALF, 3)).toEqual(["won", "lost", "lost"]);
    expect(gradesOf({ type: "halfFull" }, 9)?.indexOf("won")).toBe(0);
  });

  test("the result is void if the match was abandoned", () => {
    expect(gradesOf(RESULT, 3, { ...facts, state: "abandoned" })).toEqual(["void", "void", "void"]);
  });
});

describe("before version 5", () => {
  test("an abandoned match settles a total only once its line is passed", () => {
    const facts: Facts = { state: "abandoned", score: [1, 1] };
    expect(gradeMarket(total(1.5), facts, 2)).toEqual(["won", "lost"]);
    expect(gradeMarket(total(2), facts, 2)).toEqual(["void", "void"]);
    expect(gradeMarket(total(2.25), facts, 2)).toEqual(["void", "void"]);
  });

  test("the half-time score of an abandoned match can pass a line, but not one of sets", () => {
    const facts: Facts = { state: "abandoned", halfTime: [2, 1] };
    expect(gradeMarket(total(2.5), facts, 2)).toEqual(["won", "lost"]);
    expect(gradeMarket(SETS, facts, 2)).toEqual(["void", "void"]);
  });

  test("a final score of up to 20 goals settles a first half that could have gone only one way", () => {
    const bothScore: MarketKind = { type: "bothScore", period: "firstHalf" };
    expect(gradeAtAnyHalfTime(bothScore, { state: "final", score: [20, 0] }, 2)).toEqual(["lost", "won"]);
    expect(gradeAtAnyHalfTime(bothScore, { state: "final", score: [21, 0] }, 2)).toBeUndefined();
    expect(gradeAtAnyHalfTime(bothScore, { state: "final", winner: 1 }, 2)).toBeUndefined();
  });
});

test("a part is less than the whole", () => {
  expect(["2/3", "3/3", "4/3"].map(readGrade)).toEqual(["2/3", undefined, undefined]);
});

test("a deduction goes from 0 to 90 percent in steps of 5", () => {
  expect([-5, 0, 4, 5, 90, 95].filter(isDeduction)).toEqual([0, 5, 90]);
});
