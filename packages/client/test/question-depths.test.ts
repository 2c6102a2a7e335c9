// The client cannot import the book, so it has its own copy of the reserves.
import { expect, test } from "vitest";
import { DEPTHS, reserveOfDepth } from "../../betting-core/src/markets/moving-pricing.ts";
import { newGameOf } from "../src/bookmaker/questions.ts";

test.each(DEPTHS)("a question for %s has the same reserve as in the library", (depth) => {
  for (const answers of [
    ["A", "B"],
    ["A", "B", "C", "D"],
  ]) {
    const rules = { pricing: { margin: 0, marginMax: 1e9 } };
    const { pricing } = newGameOf({ text: "Who?", answers, odds: "moving", depth }, rules);
    expect(pricing.margin).toBe(reserveOfDepth(depth, answers.length));
  }
});
