import { expect, test } from "vitest";
import { chooseLocale } from "../../src/text/locale.ts";
import { resultText } from "../../src/virtual/result-text.ts";

const outcomes = ["Alpha", "Bravo", "Charlie"].map((label, at) => ({
  key: `opt${at + 1}`,
  label,
  odds: 2,
  cap: 0,
  staked: 0,
  move: null,
}));

test.each([
  ["the one that won", { winner: "opt2" }, "Winner: Bravo"],
  ["all of a dead heat", { winners: ["opt1", "opt3"] }, "Dead heat between Alpha and Charlie."],
  ["that nothing was decided", {}, "Push: all stakes refunded."],
])("a result names %s", (_, result, text) => {
  chooseLocale("en", ["en-US"]);
  expect(resultText({ outcomes, ...result })).toBe(text);
});
