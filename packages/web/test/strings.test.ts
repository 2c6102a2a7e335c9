import { expect, test } from "vitest";
import type { Problem } from "@quorumbook/client";
import { problemText } from "../src/strings.ts";

const problem = (code: string, facts: Record<string, unknown> = {}): Problem => ({
  code,
  status: 422,
  detail: "What the server said.",
  facts,
});

test("a refusal is shown in the page's words, with its figures", () => {
  expect(problemText(problem("stake_above_cap", { cap: 1250 }))).toMatch(/12[.,]50/);
});

test("an unknown refusal is shown in the server's words", () => {
  expect(problemText(problem("something_new"))).toBe("What the server said.");
});

test("names of built-in properties are not taken for codes", () => {
  expect(problemText(problem("constructor"))).toBe("What the server said.");
  expect(problemText(problem("toString"))).toBe("What the server said.");
});
