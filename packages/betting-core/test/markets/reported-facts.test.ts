// Which facts and live scores the book accepts, and what it says about the others.

import { describe, expect, test } from "vitest";
import {
  completeFacts,
  factsFault,
  factsStep,
  factsText,
  type GradedFixture,
  keepsAllOf,
  scoreFault,
} from "../../src/markets/facts.ts";
import type { Facts } from "../../src/kernel/base/refusal-details.ts";
import { liveFault, type LiveScore } from "../../src/markets/live-score.ts";
import type { MarketKind } from "../../src/kernel/games/market-kind.ts";

const MATCH: GradedFixture = { participants: 2, sport: "football", markets: [], halfTime: undefined };
const RACE: GradedFixture = { ...MATCH, participants: 8, sport: "racing" };

const final = (fields: Omit<Facts, "state">): Facts => ({ state: "final", ...fields });

describe("impossible facts", () => {
  test.each<[string, Facts, string]>([
    ["a postponed match has no score", { state: "postponed", score: [0, 0] }, "score"],
    ["goals are whole", final({ score: [1.5, 0] }), "score"],
    ["sets are not negative", final({ sets: [2, -1] }), "sets"],
    ["a score after overtime needs that of regular time", final({ scoreAfterOvertime: [2, 1] }), "score"],
    ["a match has no third side that could win", final({ winner: 3 }), "winner"],
    ["the winner cannot have finished second", final({ winner: 1, order: [[2], [1]] }), "winner"],
    ["the winner cannot share the first place", final({ winner: 1, order: [[1, 2]] }), "winner"],
  ])("%s", (_, facts, field) => {
    expect(factsFault(facts, MATCH)?.path).toBe(`facts.${field}`);
  });

  test("a score has exactly two numbers", () => {
    expect(scoreFault("score", [1])?.path).toBe("score");
    expect(scoreFault("score", [1, 0])).toBeUndefined();
    expect(scoreFault("score", [1, 0, 0])?.path).toBe("score");
  });

  test("a race takes an order of finish, and no winner", () => {
    expect(factsFault(final({ order: [[1]] }), RACE)).toBeUndefined();
    expect(factsFault(final({ winner: 1 }), RACE)?.path).toBe("facts.winner");
  });
});

describe("facts that a market needs", () => {
  const refusal = (market: MarketKind, facts: Facts, fixture = MATCH) =>
    factsFault(facts, { ...fixture, markets: [market] })?.message;
  const topThree: MarketKind = { type: "outright", line: 12 };

  test("the refusal names the market and the missing field", () => {
    expect(refusal({ type: "1x2" }, final({ order: [[1], [2]] }))).toBe("The market 1x2 needs score.");
    expect(refusal({ type: "1x2", period: "firstHalf" }, final({ score: [0, 0] }))).toBe(
      "The first-half market 1x2 needs halfTime.",
    );
    expect(refusal(topThree, final({}), RACE)).toBe("The market outright needs order.");
  });

  test("a market that pays three places needs three finishers", () => {
    expect(refusal(topThree, final({ order: [[4], [7]] }), RACE)).toContain(
      "at least 3 of the participants, not 2",
    );
    expect(refusal(topThree, final({ order: [[4], [7, 1]] }), RACE)).toBeUndefined();
  });

  test("double chance has two winning outcomes, but needs no second finisher", () => {
    expect(refusal({ type: "doubleChance" }, final({ score: [1, 0], order: [[1]] }))).toBeUndefined();
  });
});

describe("later facts", () => {
  test("an abandoned match keeps its half-time score, unless its last score is lower", () => {
    const facts: Facts = { state: "abandoned", score: [1, 0] };
    expect(completeFacts(facts, [1, 0])).toStrictEqual({ ...facts, halfTime: [1, 0] });
    expect(completeFacts(facts, [1, 1])).toStrictEqual(facts);
  });

  test("a score after overtime is a correction only if it differs from the score", () => {
    const before = final({ score: [1, 1] });
    expect(factsStep({ ...before, scoreAfterOvertime: [1, 1] }, before)).toBe("same");
    expect(factsStep({ ...before, scoreAfterOvertime: [2, 1] }, before)).toBe("correction");
  });

  test("other sets are a correction", () => {
    expect(factsStep(final({ sets: [2, 1] }), final({ sets: [2, 0] }))).toBe("correction");
    expect(factsText(final({ sets: [2, 1] }))).toBe("final, sets 2-1");
  });

  test("a score completes a final result, but overturns an abandonment", () => {
    const facts = final({ score: [2, 1], winner: 1 });
    expect(keepsAllOf(facts, final({ winner: 1 }))).toBe(true);
    expect(keepsAllOf(facts, { state: "abandoned" })).toBe(false);
  });
});

describe("a live score", () => {
  const live: LiveScore = { phase: "playing", minute: 60, score: [1, 0] };

  test("counts up to 999 minutes", () => {
    expect(liveFault({ ...live, minute: 999 })).toBeUndefined();
    expect(liveFault({ ...live, minute: 1000 })?.path).toBe("minute");
  });

  test("needs a valid half-time score in the second half", () => {
    const second: LiveScore = { ...live, phase: "secondHalf" };
    expect(liveFault(second)?.path).toBe("halfTime");
    expect(liveFault({ ...second, halfTime: [-1, 0] })?.path).toBe("halfTime");
    expect(liveFault({ ...second, halfTime: [0, 0] })).toBeUndefined();
  });
});
