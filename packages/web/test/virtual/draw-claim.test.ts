import { expect, test } from "vitest";
import { drawValuesText, readDrawValues } from "../../src/virtual/draw-claim.ts";

const VALUES = {
  gameId: 7,
  commitments: ["aa", "bb"],
  seeds: ["cc", null],
  weights: [1, 1],
  closing: { size: 3, root: "dd" },
  revealBy: "2026-11-22T13:00:00Z",
  winner: "opt2",
};

test("values that were saved can be pasted again", () => {
  expect(readDrawValues(drawValuesText(VALUES))).toEqual(VALUES);
  expect(readDrawValues(`\uFEFF${drawValuesText(VALUES).replaceAll(" ", "\u00A0")}`)).toEqual(VALUES);
  const undecided = { ...VALUES, closing: null, winner: undefined };
  expect(readDrawValues(JSON.stringify(undecided))).toMatchObject({ gameId: 7, closing: null });
});

test.each([
  ["", "JSON"],
  ["{", "JSON"],
  ["null", "gameId"],
  ["7", "gameId"],
  ["[]", "gameId"],
  [JSON.stringify({ ...VALUES, gameId: "7" }), "gameId"],
  [JSON.stringify({ ...VALUES, gameId: -1 }), "gameId"],
  [JSON.stringify({ ...VALUES, commitments: "aa" }), "commitments"],
  [JSON.stringify({ ...VALUES, seeds: [1, null] }), "seeds"],
  [JSON.stringify({ ...VALUES, weights: [0.5] }), "weights"],
  [JSON.stringify({ ...VALUES, closing: undefined }), "closing"],
  [JSON.stringify({ ...VALUES, closing: { size: 3 } }), "closing"],
  [JSON.stringify({ ...VALUES, winner: 2 }), "winner"],
])("%s is refused, and the cause names %s", (text, cause) => {
  expect(readDrawValues(text)).toContain(cause);
});
