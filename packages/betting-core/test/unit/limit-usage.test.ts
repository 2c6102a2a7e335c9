// @module-tag long
// The sliding sums of limits equal the sums of the ledger.

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LimitUsage } from "../../src/features/limits/limit-usage.ts";
import { LIMIT_WINDOWS, WINDOW_MS } from "../../src/features/limits/limit-windows.ts";
import { BookState } from "../../src/all-features/book-state.ts";
import { refersToSubsidy, CAUSE } from "../../src/kernel/base/codes.ts";
import { type UnixMillis, type UserId, trusted } from "../../src/kernel/base/units.ts";

const HOUR = 3_600_000;
const KINDS = ["deposit", "stake", "loss"] as const;
const CAUSES = Object.values(CAUSE);
/** Limits count a multiple as they count a bet. A chargeback or an allowance counts for none. */
const STAKES = [CAUSE.stake, CAUSE.multipleStake, CAUSE.subsidy];
const RETURNS = [
  CAUSE.payout,
  CAUSE.refund,
  CAUSE.adjustment,
  CAUSE.saleUndone,
  CAUSE.multiplePayout,
  CAUSE.multipleRefund,
  CAUSE.multipleAdjustment,
  CAUSE.multipleOpenAgain,
  CAUSE.multipleEndedAgain,
  CAUSE.subsidyReturn,
  CAUSE.subsidyCorrection,
];

function bookWith(users: readonly string[]): BookState {
  const state = new BookState();
  for (const user of users) state.accounts.open(trusted<UserId>(user));
  state.subsidies.put(1, { account: 1, amount: 1, row: 0, at: 0, season: 1 });
  return state;
}

function addedUp(state: BookState, account: number, kind: (typeof KINDS)[number], after: number): number {
  let used = 0;
  for (let row = 1; row <= state.ledger.count; row++) {
    if (state.ledger.account.get(row) !== account || state.ledger.at.get(row) <= after) continue;
    const cause = state.ledger.cause.get(row);
    const amount = state.ledger.amountOf(row);
    if (kind === "deposit" && cause === CAUSE.deposit) used += amount;
    if (kind !== "deposit" && STAKES.includes(cause)) used -= amount;
    if (kind === "loss" && RETURNS.includes(cause)) used -= amount;
  }
  return Math.max(0, used);
}

describe("the usage of a limit", () => {
  test("always equals the sum of the ledger rows in the window", async () => {
    const step = fc.record({
      account: fc.integer({ min: 1, max: 2 }),
      cause: fc.constantFrom(...CAUSES),
      amount: fc.integer({ min: -1_000, max: 1_000 }),
      wait: fc.constantFrom(0, 1, HOUR, 24 * HOUR - 1, 24 * HOUR, 100 * HOUR, 30 * 24 * HOUR),
      ask: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const state = bookWith(["ann", "bob"]);
        for (const { account, cause, amount, wait, ask } of steps) {
          state.at = trusted<UnixMillis>(state.at + wait);
          state.post(account, cause, Number(refersToSubsidy(cause)), amount, 0);
          if (!ask) continue;
          for (const kind of KINDS) {
            for (const window of LIMIT_WINDOWS) {
              const expected = addedUp(state, account, kind, state.at - WINDOW_MS[window]);
              expect(state.limitUsage.used(account, kind, window, state.at)).toBe(expected);
              const fresh = new LimitUsage(state);
              expect(fresh.used(account, kind, window, state.at)).toBe(expected);
            }
          }
        }
      }),
      { numRuns: 200 },
    );
  });

  test("reads each ledger row only a few times", () => {
    const state = bookWith(["ann"]);
    let looks = 0;
    const { previous } = state.ledger;
    const get = previous.get.bind(previous);
    previous.get = (row) => {
      looks++;
      return get(row);
    };
    const rows = 3_000;
    for (let row = 1; row <= rows; row++) {
      state.at = trusted<UnixMillis>(state.at + HOUR);
      state.post(1, CAUSE.deposit, 0, 1, 0);
      for (const window of LIMIT_WINDOWS) {
        const hours = Math.min(row, WINDOW_MS[window] / HOUR);
        expect(state.limitUsage.used(1, "deposit", window, state.at)).toBe(hours);
      }
    }
    // Once to find it, and once into each of three windows and out of it again.
    expect(looks).toBeLessThanOrEqual(rows * 7);
  });
});
