import { expect, test } from "vitest";
import type { Problem } from "@quorumbook/client";
import { jointResultOf } from "../src/betting/joint-result.ts";
import { problemText, strings } from "../src/strings/strings.ts";
import { settledNotice } from "../src/sync/settled-notice.ts";

const problem = (code: string, facts: Record<string, unknown> = {}): Problem => ({
  code,
  status: 422,
  detail: "What the server said.",
  facts,
});

test("a refusal is shown in the page's words, with its figures", () => {
  expect(problemText(problem("stake_above_cap", { cap: 1250 }))).toMatch(/12[.,]50/);
});

test("a clock that has jumped is not called a busy server", () => {
  expect(problemText(problem("overloaded", { clockJumped: true }))).toContain("clock");
  expect(problemText(problem("overloaded"))).not.toContain("clock");
});

test("an unknown refusal is not shown in the server's words", () => {
  expect(problemText(problem("something_new"))).toBe(strings.refusals.other);
});

test("a mail address as a user name is refused with the rule for names", () => {
  const errors = [{ path: "/username", message: 'must match pattern "^[a-z]+$"' }];
  expect(problemText(problem("invalid_request", { errors }))).toMatch(/^Your username must be 3 to 32/);
});

test("names of built-in properties are not taken for codes", () => {
  expect(problemText(problem("constructor"))).toBe(strings.refusals.other);
  expect(problemText(problem("toString"))).toBe(strings.refusals.other);
});

test("a notice names the bet, and that of a correction says what was taken back and why", () => {
  const corrections = [{ at: "2027-08-14T16:00:00Z", amount: -1_665, reason: "A goal was missing." }];
  expect(
    settledNotice("Draw (A – B)", { status: "lost", stake: 900, payout: 0, corrections }, 1_665)[1],
  ).toMatch(
    /^We made a correction. Lost: Draw \(A – B\). We deducted 16[.,]65. Reason: “A goal was missing.”$/,
  );
});

test.each([
  ["won", 4_001, "good", /^Won: Trixie/],
  ["won", 4_000, "plain", /^Settled: Trixie/],
  ["won", 2_560, "plain", /^Settled: Trixie. Stake 40.00, returns 25.60/],
  ["lost", 4_500, "good", /^Settled: Trixie/],
  ["cashedOut", 3_900, "plain", /^Cashed out/],
] as const)(
  "a bet of 40.00 that is %s and pays %i is announced by its profit",
  (status, payout, tone, text) => {
    expect(settledNotice("Trixie", { status, stake: 4_000, payout }, null)).toEqual([
      tone,
      expect.stringMatching(text),
    ]);
  },
);

test("bets on both sides of a market are announced by their sum, once all are decided", () => {
  const won = { outcome: "opt1", status: "won", stake: 1_000, payout: 1_880 } as const;
  const lost = { outcome: "opt2", status: "lost", stake: 1_000, payout: 0 } as const;
  expect(settledNotice("Yes, No", jointResultOf([won, lost])!, null)).toEqual([
    "plain",
    expect.stringMatching(/Stake 20.00, returns 18.80/),
  ]);
  expect(jointResultOf([won, { ...lost, stake: 879 }])).toMatchObject({ status: "won", outcomes: ["opt1"] });
  expect(jointResultOf([won, { ...lost, status: "open", payout: null }])?.status).toBe("open");
  expect(jointResultOf([won, won, { ...lost, status: "void", payout: 1_000 }])).toBeUndefined();
});
