// When a book first gets the rule `reviewProfit`, the balances and open stakes of its customers count as paid in.

import type { BookState } from "../../all-features/book-state.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import { countsProfit, profitRowOf } from "./paid-in.ts";
import { continueSweep, type Sweep } from "../sweeps/sweep.ts";

export const FIRST_PAID_IN: Sweep = {
  row: SWEEP.paidIn,
  visit(state, account) {
    const row = profitRowOf(state, account);
    if (row.paidIn > 0) state.profits.put(account, row);
    return 1;
  },
};

/** Call it after the rules have changed. */
export function beginCountingProfit(state: BookState): void {
  if (state.rules?.reviewProfit === undefined || countsProfit(state)) return;
  state.weekProfit.put(1, []);
  // The first slice needs this row too, because `profitRowOf` tells the older accounts by it.
  state.sweeps.put(SWEEP.paidIn, { next: 1, last: state.accounts.count });
  continueSweep(state, FIRST_PAID_IN);
}
