// The rule `reviewProfit`. Whatever staff do to prices and results, the money must leave as a withdrawal. So the book bounds
// the profit in withdrawals that nobody has reviewed, and does not ask where it came from.
//
// Linked accounts share the bound, but not what they have paid in. One admin can link accounts, and could otherwise cover
// a friend's profit with a stranger's lost deposits.
//
// A chargeback is judged too. Otherwise a winner could withdraw their deposit, have the bank return it as well, and pay for
// that with the winnings.

import { present } from "../../kernel/base/present.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { addPaidIn, type HourSums, profitIn, profitRowOf } from "./paid-in.ts";
import type { PaymentKind, PaymentRecord } from "../payments/payments-table.ts";

const HOUR_MS = 3_600_000;
const WEEK_HOURS = 7 * 24;

/** What a new payment must remember: its profit, and its review if that profit passes one of the two numbers. */
export function judgePayment(
  state: BookState,
  account: number,
  kind: PaymentKind,
  amount: number,
): Pick<PaymentRecord, "profit" | "review"> {
  if (kind === "deposit") return {};
  const failed = kind === "withdrawal" ? state.payments.reviews.failedOf(account) : 0;
  const profit = profitIn(state, account, amount, failed);
  if (profit === 0) return {};
  const cause = limitPassedBy(state, account, profit);
  return { profit, ...present("review", cause && { cause }) };
}

function limitPassedBy(state: BookState, account: number, profit: number): "person" | "week" | undefined {
  const room = roomOf(state, account, state.at);
  if (profit > room.person) return "person";
  return profit > room.week ? "week" : undefined;
}

/** The largest withdrawal that would need no review at that time, whatever the balance is. */
export function mostWithoutReview(state: BookState, account: number, at: number): number {
  const { person, week } = roomOf(state, account, at);
  const paidIn = profitRowOf(state, account).paidIn - state.payments.reviews.failedOf(account);
  return Math.max(0, paidIn) + Math.max(0, Math.min(person, week));
}

/** How much more profit each of the two numbers lets out. */
function roomOf(state: BookState, account: number, at: number): { person: number; week: number } {
  const limits = state.rules?.reviewProfit;
  if (limits === undefined) return { person: Infinity, week: Infinity };
  const underReview = sum(
    state.persons.accountsOf(account).map((each) => state.payments.reviews.profitOf(each)),
  );
  return {
    person: limits.personMax - unreviewedOfPerson(state, account) - underReview,
    week: limits.weekMax - unreviewedOfWeek(state, at),
  };
}

/** Whether the account's waiting withdrawals may rest on a deposit that has gone, and staff have yet to look at that. */
export function hasLostItsDeposit(state: BookState, account: number): boolean {
  const { reviews } = state.payments;
  if (reviews.hasChargeback(account)) return true;
  return state.rules?.reviewProfit !== undefined && profitIn(state, account, reviews.failedOf(account)) > 0;
}

/** The profit that the account's person has withdrawn without a review, since their last one. */
export function unreviewedOfPerson({ persons, profits }: BookState, account: number): number {
  return sum(persons.accountsOf(account).map((each) => profits.get(each)?.unreviewed ?? 0));
}

/** A withdrawal that waits for its review cannot leave, so one large winner does not make everybody else wait. */
export function unreviewedOfWeek({ weekProfit, payments }: BookState, at: number): number {
  return (
    sum(lastWeekOf(weekProfit.get(1) ?? [], at).map(([, amount]) => amount)) + payments.reviews.sentProfit
  );
}

/** Follows a step that moves money. Call it before that is posted. @param gain what the account gains */
export function followProfit(state: BookState, payment: PaymentRecord, gain: number): void {
  const { account, kind, profit = 0, review, steps } = payment;
  const taken = gain < 0 ? profit : 0 - profit;
  // A chargeback counts in full, because the withdrawal that took its deposit may still return.
  addPaidIn(state, account, kind === "withdrawal" ? gain + taken : gain);
  if (profit === 0 || review !== undefined) return;
  const { at, index } = steps[0] ?? state;
  const row = profitRowOf(state, account);
  // An approval has taken this withdrawal out of the sums already.
  if (index < row.reviewedIndex) return;
  const change: HourSums = [[Math.floor(at / HOUR_MS), taken]];
  state.profits.put(account, {
    ...row,
    unreviewed: row.unreviewed + taken,
    recent: added(row.recent, change, state.at),
  });
  addToWeek(state, change);
}

/** An approval has covered what the account's person had withdrawn without a review. */
export function clearUnreviewed(state: BookState, account: number): void {
  for (const each of state.persons.accountsOf(account)) {
    const row = profitRowOf(state, each);
    if (row.recent.length > 0)
      addToWeek(
        state,
        row.recent.map(([hour, amount]) => [hour, 0 - amount]),
      );
    state.profits.put(each, { ...row, unreviewed: 0, recent: [], reviewedIndex: state.index });
  }
}

function addToWeek({ weekProfit, at }: BookState, change: HourSums): void {
  weekProfit.put(1, added(weekProfit.get(1)!, change, at));
}

function added(sums: HourSums, change: HourSums, at: number): HourSums {
  const byHour = new Map(sums);
  for (const [hour, amount] of change) byHour.set(hour, (byHour.get(hour) ?? 0) + amount);
  return lastWeekOf([...byHour], at);
}

/** An hour counts until seven days after its end, so that no span of seven days has more than the limit. */
function lastWeekOf(sums: HourSums, at: number): HourSums {
  return sums.filter(([hour]) => hour >= Math.floor(at / HOUR_MS) - WEEK_HOURS);
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
