// The client cannot import the book, so it has its own copy of the reserves in docs/reference/pricing.md.
import { expect, test } from "vitest";
import { newGameOf } from "../src/bookmaker/questions.ts";
import type { Rules } from "../src/types.ts";

test.each([
  ["few", 23_000],
  ["room", 270_000],
  ["crowd", 500_000],
] as const)("a question with four answers for %s has the reserve that the manual states", (depth, margin) => {
  const rules = { pricing: { margin: 0, marginMax: 1e9 } } as Rules;
  const offer = { text: "Who?", answers: ["A", "B", "C", "D"], odds: "moving", depth } as const;

  expect(newGameOf(offer, rules).pricing).toMatchObject({ margin });
});
