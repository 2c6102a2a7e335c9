// Who goes through, as docs/reference/ties.md says.

import { expect, test } from "vitest";
import type { Facts } from "../../src/kernel/base/refusal-details.ts";
import { namesQualifier, tieFault, type TiePart, tieResult, winnerOf } from "../../src/markets/tie.ts";

const ref = "semi";

function played(leg: number | undefined, fields: Omit<Facts, "state">): TiePart {
  return { leg, facts: { state: "final", ...fields }, isSwapped: false };
}

test("the refusal of a leg says how many the tie has", () => {
  expect(tieFault({ ref, leg: 3 })?.message).toBe("Must be 1 or 2. A series needs bestOf.");
  expect(tieFault({ ref, leg: 6, bestOf: 5 })?.message).toBe("Must be 1 to 5.");
});

test("only the second of two legs in football names the side that goes through", () => {
  expect(namesQualifier({ ref, leg: 2 }, "football")).toBe(true);
  expect(namesQualifier({ ref, leg: 1 }, "football")).toBe(false);
  expect(namesQualifier({ ref, leg: 2, bestOf: 3 }, "football")).toBe(false);
  expect(namesQualifier({ ref, leg: 2 }, "handball")).toBe(false);
});

test("the winner of the second leg decides level goals only in football", () => {
  const legs = [played(1, { score: [3, 2] }), played(2, { score: [2, 3], winner: 2 })];
  expect(tieResult({ ref }, "football", legs)).toBe(2);
  expect(tieResult({ ref }, "iceHockey", legs)).toBe("winnerUnknown");
});

test("the fixture of the whole tie overrides the legs only if it has a winner", () => {
  const legs = [played(1, { score: [2, 0] }), played(2, { score: [0, 1] })];
  expect(tieResult({ ref }, "football", [...legs, played(undefined, { winner: 2 })])).toBe(2);
  expect(tieResult({ ref }, "football", [...legs, played(undefined, { score: [1, 1] })])).toBe(1);
});

test("an order of finish says who won a game, unless both sides are first", () => {
  expect(winnerOf(played(1, { order: [[2], [1]] }), "other")).toBe(2);
  expect(winnerOf(played(1, { order: [[1, 2]] }), "other")).toBeUndefined();
});

test("a tennis match goes to the side with more sets, and never by its games", () => {
  expect(winnerOf(played(1, { score: [14, 12], sets: [1, 2] }), "tennis")).toBe(2);
  expect(winnerOf(played(1, { score: [14, 12] }), "tennis")).toBeUndefined();
});

test("a cricket match goes to the named winner, and never by any score", () => {
  expect(winnerOf(played(1, { score: [180, 150], winner: 2 }), "cricket")).toBe(2);
  expect(winnerOf(played(1, { score: [180, 150], sets: [1, 0] }), "cricket")).toBeUndefined();
});
