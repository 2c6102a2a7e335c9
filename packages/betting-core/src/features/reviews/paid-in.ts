// What each account has paid in and not yet taken out. Whatever it withdraws beyond that is profit, which the rule
// `reviewProfit` bounds. Only payments change these rows, so a bet pays nothing for them.

import type { BookState } from "../../all-features/book-state.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";

export const PROFITS: TableDeclaration = { tag: 184, section: 184, digestPart: "accounts", isPacked: true };
/** Its one row adds up the `recent` of all accounts. It exists once the book has had the rule. */
export const WEEK_PROFIT: TableDeclaration = { tag: 185, section: 185, digestPart: "counters" };

/** Amounts by their hour since 1970. A week has at most 169 of them, however many withdrawals there are. */
export type HourSums = readonly (readonly [hour: number, amount: number])[];

export interface ProfitRow {
  /** It is below 0 if a chargeback has taken more than was left. */
  readonly paidIn: number;
  /** The profit in the withdrawals that needed no review, and the part of it that is from the last seven days. */
  readonly unreviewed: number;
  readonly recent: HourSums;
  /** The log index of the last approval, which set these two to nothing. */
  readonly reviewedIndex: number;
}

/** The count continues while the rule is off. Otherwise turning it off and on would pass all profit as paid in. */
export function countsProfit({ weekProfit }: BookState): boolean {
  return weekProfit.get(1) !== undefined;
}

/** An account that is older than the rule begins with its balance and open stakes. */
export function profitRowOf(state: BookState, account: number): ProfitRow {
  const stored = state.profits.get(account);
  if (stored !== undefined) return stored;
  const { balance = 0, openStake = 0 } = state.sweeps.isAhead(SWEEP.paidIn, account)
    ? accountNow(state, account)
    : {};
  return { paidIn: Math.max(0, balance + openStake), unreviewed: 0, recent: [], reviewedIndex: 0 };
}

/** How much of this amount would be profit if it left. @param failed deposits that are still credited, but cover nothing */
export function profitIn(state: BookState, account: number, amount: number, failed = 0): number {
  if (!countsProfit(state)) return 0;
  return Math.max(0, amount - Math.max(0, profitRowOf(state, account).paidIn - failed));
}

/** Call it before the money is posted. @param amount signed */
export function addPaidIn(state: BookState, account: number, amount: number): void {
  if (!countsProfit(state)) return;
  const row = profitRowOf(state, account);
  state.profits.put(account, { ...row, paidIn: row.paidIn + amount });
}

/** Follows money that a customer moves without a cashier. @param amount what the account gains */
export function countOwnPayment(state: BookState, account: number, amount: number, payment: number): void {
  if (payment === 0)
    addPaidIn(state, account, amount < 0 ? amount + profitIn(state, account, 0 - amount) : amount);
}
