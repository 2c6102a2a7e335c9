import { expect, test } from "vitest";
import type { Problem } from "@quorumbook/client";
import { problemText, settledNotice, strings } from "../src/strings.ts";

const problem = (code: string, facts: Record<string, unknown> = {}): Problem => ({
  code,
  status: 422,
  detail: "What the server said.",
  facts,
});

test("a refusal is shown in the page's words, with its figures", () => {
  expect(problemText(problem("stake_above_cap", { cap: 1250 }))).toMatch(/12[.,]50/);
});

test("an unknown refusal is not shown in the server's words", () => {
  expect(problemText(problem("something_new"))).toBe(strings.refusals.other);
});

test("a mail address as a user name is refused with the rule for names", () => {
  const errors = [{ path: "/username", message: 'must match pattern "^[a-z]+$"' }];
  expect(problemText(problem("invalid_request", { errors }))).toMatch(/^A user name has 3 to 32 letters/);
});

test("names of built-in properties are not taken for codes", () => {
  expect(problemText(problem("constructor"))).toBe(strings.refusals.other);
  expect(problemText(problem("toString"))).toBe(strings.refusals.other);
});

test("a notice names the bet, and that of a correction says what was taken back and why", () => {
  const corrections = [{ at: "2027-08-14T16:00:00Z", amount: -1_665, reason: "A goal was missing." }];
  expect(settledNotice("Draw (A – B)", { status: "lost", payout: 0, corrections }, 1_665)[1]).toMatch(
    /^We made a correction. Lost: Draw \(A – B\). We took back 16[.,]65. Reason: “A goal was missing.”$/,
  );
});
