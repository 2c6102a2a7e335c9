// Where a cashier meets the kernel, and where other features take part in a cashier's payments.

import type { BookState } from "../../all-features/book-state.ts";
import { cashOf } from "../../kernel/accounts/withdraw.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Hook } from "../../kernel/hooks.ts";
import type { PaymentKind, PaymentRecord } from "./payments-table.ts";

export interface CashierHooks {
  /** What accepted corrections have yet to take from the account's person. */
  readonly owedToCorrections: (state: BookState, account: number) => number;
  /** Whether a decision that waits for a person needs the money of this withdrawal. */
  readonly isHeld: (state: BookState, withdrawal: Withdrawal) => boolean;
  /** The part of the balance that such decisions and failed deposits hold. */
  readonly disputed: (state: BookState, account: number) => number;
  /** Returns what a new payment must remember. */
  readonly judgePayment: Hook<BookState, [account: number, kind: PaymentKind, amount: number], Judgement>;
  /** A step of the payment is about to move money. `gain` is what the account gains. */
  readonly moving: Hook<BookState, [payment: PaymentRecord, gain: number]>;
  /** Whether staff must look at the account before any of its withdrawals is sent. */
  readonly needsReview: Hook<BookState, [account: number], boolean>;
  /** Whether the profit in withdrawals has a bound. */
  readonly boundsProfit: Hook<BookState, [], boolean>;
}

/** One that waits has left the balance already. One that a cashier enters has yet to. */
export type Withdrawal = { readonly account: number } & (
  | { readonly paymentId: number }
  | { readonly entered: number }
);

export type Judgement = Pick<PaymentRecord, "profit" | "review">;

export function judgementOf(state: BookState, account: number, kind: PaymentKind, amount: number): Judgement {
  return Object.assign(
    {},
    ...state.cashierHooks.judgePayment.map((hook) => hook(state, account, kind, amount)),
  ) as Judgement;
}

/** The withdrawals that wait have a claim on the book's cash already. */
export function limitToUnpromisedCash(state: BookState): number {
  return state.version < SINCE.withdrawableMoney
    ? Number.POSITIVE_INFINITY
    : Math.max(0, cashOf(state) - state.payments.waitingSums.withdrawal);
}
