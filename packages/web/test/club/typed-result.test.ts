import type { Facts, Fixture } from "@quorumbook/client";
import { expect, it } from "vitest";
import { factsOf, saysSame, typedOf } from "../../src/club/typed-result.ts";

const matchOf = (more: Partial<Fixture> = {}) =>
  ({ participants: ["Ashby", "Barton"], gameIds: [1, 2], ...more }) as Fixture;
const typed = (home: string, away: string, more = {}, facts?: Facts) => ({
  ...typedOf(facts),
  score: [home, away] as const,
  ...more,
});

it("takes whole numbers only, and a half-time score whole or not at all", () => {
  expect(factsOf(matchOf(), typed(" 2", "01"), true)).toEqual({ state: "final", score: [2, 1] });
  for (const text of ["", " ", "-1", "1.5", "1e1", "x"])
    expect(factsOf(matchOf(), typed("2", text), true)).toBe("score");
  expect(factsOf(matchOf(), typed("2", "1", { halfTime: ["1", ""] }), true)).toBe("halfTime");
});

it("asks who went through only where the score cannot tell", () => {
  const cup = matchOf({ knockOut: {} });
  expect(factsOf(cup, typed("0", "1", { winner: "1" }), false)).toMatchObject({ winner: 2 });
  expect(factsOf(cup, typed("1", "1"), false)).toBe("winner");
  const secondLeg = matchOf({ knockOut: {}, tie: { ref: "final", leg: 2 } });
  expect(factsOf(secondLeg, typed("0", "1"), false)).toBe("winner");
});

it("keeps extra time while a corrected score is level, and drops it otherwise", () => {
  const facts: Facts = { state: "final", score: [1, 1], scoreAfterOvertime: [2, 3], winner: 2 };
  const cup = matchOf({ knockOut: {}, facts });
  expect(factsOf(cup, typed("2", "2", {}, facts), false)).toEqual({ ...facts, score: [2, 2] });
  expect(factsOf(cup, typed("2", "1", {}, facts), false)).toEqual({
    state: "final",
    score: [2, 1],
    winner: 1,
  });
  expect(saysSame(cup, typed("1", "1", {}, facts), facts)).toBe(true);
  expect(saysSame(cup, typed("1", "1", { winner: "1" }, facts), facts)).toBe(false);
});

it("gives a league match no winner when a win is corrected to a draw", () => {
  const facts: Facts = { state: "final", score: [2, 1], winner: 1 };
  expect(factsOf(matchOf({ facts }), typed("1", "1", {}, facts), false)).toEqual({
    state: "final",
    score: [1, 1],
  });
});

it("takes the sets of a tennis match, which members who pick scores have picked, or only its winner", () => {
  const tennis = matchOf({ sport: "tennis" });
  const sets = (home: string, away: string, winner = "") => typed("", "", { sets: [home, away], winner });
  expect(factsOf(tennis, sets("1", "2", "1"), false)).toEqual({ state: "final", sets: [1, 2] });
  expect(factsOf(tennis, sets("", "", "2"), false)).toEqual({ state: "final", winner: 2 });
  expect(factsOf(tennis, sets("2", ""), false)).toBe("sets");
  expect(factsOf({ ...tennis, knockOut: {} }, sets("2", "0"), false)).toMatchObject({ winner: 1 });
  const facts: Facts = { state: "final", sets: [1, 0], winner: 2 };
  expect(factsOf({ ...tennis, facts }, typedOf(facts), false)).toEqual(facts);
});
