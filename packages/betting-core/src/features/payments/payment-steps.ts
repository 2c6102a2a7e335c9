// The steps of a payment, and the money that each moves.
//
//   deposit     requested → confirmed (+)      or → failed, cancelled → confirmed (+), if the money arrives late
//   withdrawal  requested (−) → confirmed      or → failed (+); a confirmed one fails (+) if the bank returns it
//                                              or → cancelled (+), while it is under review, unless withdrawals are final
//   chargeback  confirmed (−)
//
// A payment that a cashier enters begins as confirmed.

import type { BookState } from "../../all-features/book-state.ts";
import type { AuditAction } from "../../all-features/declared.ts";
import { postPayment } from "../../kernel/accounts/post-payment.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { present } from "../../kernel/base/present.ts";
import { trusted, type UserId } from "../../kernel/base/units.ts";
import { accountNow } from "../../kernel/settlement/unwritten-rows.ts";
import { DAY_MS } from "../limits/limit-windows.ts";
import { newHold } from "./holds.ts";
import { judgementOf } from "./hooks.ts";
import { isUnderReview } from "./open-reviews.ts";
import { paymentView } from "./payment-view.ts";
import { lastStepOf, type PaymentKind, type PaymentRecord, type PaymentStep } from "./payments-table.ts";
import { doubtBy, followOrigin, knownOriginOf } from "./unearned-money.ts";

type Step = Omit<PaymentStep, "at" | "index" | "balance" | "seq">;

/** @returns the id of the new payment */
export function openPayment(
  state: BookState,
  account: number,
  kind: PaymentKind,
  step: Step,
  known: Pick<PaymentRecord, "lastingId" | "claim"> = {},
): number {
  const { payers, payments, at } = state;
  const id = payments.count + 1;
  const recent = recentRequestsOf(state, account);
  const previous = payers.get(account)?.newest ?? 0;
  const origin = knownOriginOf(state, account);
  const requestedAt = step.state === "requested" ? [...recent, at] : recent;
  payers.put(account, { newest: id, requestedAt, ...present("origin", origin) });
  const judged = judgementOf(state, account, kind, step.amount);
  const payment: PaymentRecord = { account, kind, previous, steps: [], ...known, ...judged };
  const isUnsent = kind === "withdrawal" && step.state === "requested" && known.claim === undefined;
  const doubt = isUnsent && origin !== undefined ? doubtBy(state, origin, payment, step.amount) : undefined;
  takeStep(state, id, { ...payment, ...(doubt && { holds: [newHold(state, doubt)] }) }, step);
  return id;
}

export function recentRequestsOf({ payers, at }: BookState, account: number): number[] {
  return (payers.get(account)?.requestedAt ?? []).filter((time) => time > at - DAY_MS);
}

/** Moves the money, stores the step and emits the events. */
export function takeStep(state: BookState, id: number, before: PaymentRecord, step: Step): void {
  const { account, kind } = before;
  const gain = moveMoney(state, before, step);
  if (gain !== 0) {
    for (const hook of state.cashierHooks.moving) hook(state, before, gain);
    postPayment(state, account, CAUSE[kind], id, gain);
    state.emitBalance(account, kind === "withdrawal" ? kind : "deposit");
  }
  // A chargeback can make a debt, and a deposit can end one.
  state.emitBook();
  if (step.reference !== undefined) state.references.add(step.reference, id);
  const { balance, seq } = accountNow(state, account);
  const taken: PaymentStep = {
    ...step,
    at: state.at,
    index: state.index,
    balance: trusted(balance),
    seq: trusted(seq),
  };
  const after = { ...before, steps: [...before.steps, taken] };
  followOrigin(state, after, gain);
  // A withdrawal that is back in the balance has nothing left to review.
  storePayment(state, id, gain > 0 && isUnderReview(before) ? withEndedReview(state, after) : after);
}

export function withEndedReview({ at, index }: BookState, payment: PaymentRecord): PaymentRecord {
  return { ...payment, review: { ...payment.review!, ended: { at, index } } };
}

export function storePayment(state: BookState, id: number, record: PaymentRecord): void {
  state.payments.put(id, record);
  const payment = paymentView(state, id, record);
  state.events.push({ type: "paymentChanged", userId: payment.userId, payment });
}

/** Books the house's side. What is held follows from the payments that wait. @returns what the account gains */
function moveMoney({ counters }: BookState, { kind, steps }: PaymentRecord, { state, amount }: Step): number {
  if (kind === "withdrawal") {
    if (state === "confirmed") counters.withdrawals += amount;
    if (steps.at(-1)?.state === "confirmed") counters.withdrawals -= amount;
    if (steps.length === 0) return 0 - amount;
    return state === "confirmed" ? 0 : amount;
  }
  if (state !== "confirmed") return 0;
  if (kind === "deposit") counters.deposits += amount;
  else counters.chargebacks = (counters.chargebacks ?? 0) + amount;
  return kind === "deposit" ? amount : 0 - amount;
}

/** Writes the audit row of the payment's last step, which a cashier took. */
export function notePayment(state: BookState, action: AuditAction, actor: UserId, id: number): void {
  const payment = state.payments.inMemory(id) as PaymentRecord;
  const { state: reached, amount, reference, breach, reason } = lastStepOf(payment);
  const earlier = payment.steps.at(-2);
  state.note(action, {
    actor,
    userId: state.accounts.nameOf(payment.account),
    ...present("reason", reason),
    ...(earlier && { before: { state: earlier.state, amount: earlier.amount } }),
    after: {
      paymentId: id,
      kind: payment.kind,
      state: reached,
      amount,
      ...present("reference", reference),
      ...present("wouldRefuse", breach),
    },
  });
}
