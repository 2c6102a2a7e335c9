// Ends a payment without money arriving or leaving: its owner takes it back, it fails, or its time runs out.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { nextDue, workOnNextDue } from "../../kernel/apply/failed-work.ts";
import { added, fieldsOf, flag, label, number, userId } from "../../kernel/base/bytes/layout.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isResting } from "../freezes/failing-often.ts";
import { mayBePaidByColleague } from "./claim-holders.ts";
import { mayHaveBeenSent } from "./holds.ts";
import { isUnderReview } from "./open-reviews.ts";
import { notePayment, takeStep } from "./payment-steps.ts";
import { type PaymentBooked, paymentBooked } from "./payment-view.ts";
import {
  type Claimant,
  claimant,
  FINAL_AFTER_MS,
  isClaimOf,
  lastStepOf,
  type PaymentRecord,
} from "./payments-table.ts";

const EXPIRED_PER_TICK_MAX = 256;

/**
 * Takes back one of the actor's deposits that still waits. Without the rule `finalWithdrawals`, it also takes back a
 * withdrawal under review. Any other may be on its way.
 */
export interface CancelPayment extends Envelope {
  readonly type: "cancelPayment";
  readonly paymentId: number;
}

/** The money has not arrived or left, or the bank has returned a withdrawal. A withdrawal goes back to the balance. */
export interface FailPayment extends Envelope {
  readonly type: "failPayment";
  readonly paymentId: number;
  /** The customer sees this reason. */
  readonly reason: string;
  /** A withdrawal that has been paid stays confirmed; from version 4 on. */
  readonly onlyIfRequested?: boolean;
  /** A claimed withdrawal fails only for whoever claimed it; from version 4 on. The default is `person`. */
  readonly by?: Claimant;
  /** The provider has said that it will not pay, so the claim does not count. */
  readonly despiteClaim?: boolean;
  /** The person who asks. A colleague's claim counts as another's; from version 9 on. */
  readonly holder?: UserId;
}

export const cancelPayment: Declaration<CancelPayment, PaymentBooked, false> = {
  type: "cancelPayment",
  since: 3,
  actor: "customer",
  body: fieldsOf({ paymentId: number }),
  keyLifetime: "day",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  decide(state, command) {
    const payment = paymentToClose(state, command);
    if ("code" in payment) return payment;
    takeStep(state, command.paymentId, payment, { state: "cancelled", amount: lastStepOf(payment).amount });
    return 1;
  },

  answer: (state, { paymentId }, { index }) => paymentBooked(state, paymentId, "cancelled", index),
  refusal: (state, { paymentId }, code) => closedAgain(state, paymentId, code),
};

export const failPayment: Declaration<FailPayment, PaymentBooked> = {
  type: "failPayment",
  since: 3,
  actor: "any",
  body: fieldsOf({
    paymentId: number,
    reason: label,
    onlyIfRequested: added(SINCE.approvedEffects, flag),
    by: added(SINCE.claims, claimant),
    despiteClaim: added(SINCE.claims, flag),
    holder: added(SINCE.claimHolders, userId),
  }),
  request: ({ by: _by, holder: _holder, ...request }) => request,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, paymentId, reason } = command;
    const payment = paymentToClose(state, command);
    if ("code" in payment) return payment;
    if (isClaimedByOther(payment, command)) return { code: "payment_claimed" };
    if (trialAt !== undefined) return 0;
    takeStep(state, paymentId, payment, { state: "failed", amount: lastStepOf(payment).amount, reason });
    notePayment(state, type, actor, paymentId);
    return 1;
  },

  answer: (state, { paymentId }, { index }) => paymentBooked(state, paymentId, "failed", index),
  refusal: (state, { paymentId }, code) => closedAgain(state, paymentId, code),
};

/** This reads a file only if the payment has left memory, and then it always refuses. */
export function paymentToClose(
  state: BookState,
  command: CancelPayment | FailPayment,
): PaymentRecord | Rejection {
  const { type, actor, paymentId } = command;
  const payment = state.payments.get(paymentId);
  if (payment === undefined || (type === "cancelPayment" && payment.account !== state.accounts.find(actor)))
    return { code: "payment_not_found", paymentId };
  const now = lastStepOf(payment).state;
  const isReturned = payment.kind === "withdrawal" && now === "confirmed" && !isClosedForGood(state, payment);
  const may =
    command.type === "cancelPayment"
      ? now === "requested" && mayCancel(state, payment)
      : now === "requested" || (isReturned && command.onlyIfRequested !== true);
  return may ? payment : { code: "payment_closed", paymentState: now };
}

function mayCancel({ rules }: BookState, payment: PaymentRecord): boolean {
  if (payment.kind === "deposit") return true;
  return rules?.finalWithdrawals !== true && isUnderReview(payment) && payment.claim === undefined;
}

function isClaimedByOther(
  payment: PaymentRecord,
  { by = "person", despiteClaim, holder }: FailPayment,
): boolean {
  const { claim } = payment;
  const waits = lastStepOf(payment).state === "requested";
  if (!waits || despiteClaim === true) return false;
  if (mayHaveBeenSent(payment) && claim?.reference === undefined) return true;
  if (claim === undefined) return false;
  return !isClaimOf(claim, by) || (by === "person" && mayBePaidByColleague(claim.holder, holder));
}

export function isClosedForGood({ at }: BookState, payment: PaymentRecord): boolean {
  const last = lastStepOf(payment);
  return last.state !== "requested" && last.at + FINAL_AFTER_MS <= at;
}

export function closedAgain(
  { payments }: BookState,
  paymentId: number,
  code: RejectionCode,
): Rejection | undefined {
  if (code === "payment_not_found") return { code, paymentId };
  const payment = payments.get(paymentId);
  return code === "payment_closed" && payment !== undefined
    ? { code, paymentState: lastStepOf(payment).state }
    : undefined;
}

/** Fails the deposits that have waited for 24 hours. */
export const EXPIRE_DEPOSITS: TickWork<BookState> = {
  isDue: (state, at) =>
    !isResting(state.freezes, "payment", at) && nextDue(state, state.payments.expiring, "payment", at) !== 0,
  run: expireDeposits,
};

function expireDeposits(state: BookState): void {
  const { payments, freezes, at } = state;
  if (isResting(freezes, "payment", at)) return;
  const fail = (id: number): void => {
    const payment = payments.inMemory(id) as PaymentRecord;
    takeStep(state, id, payment, {
      state: "failed",
      amount: lastStepOf(payment).amount,
      reason: "Not paid within 24 hours",
    });
  };
  for (let left = EXPIRED_PER_TICK_MAX; left > 0; left--)
    if (!workOnNextDue(state, payments.expiring, "payment", fail)) return;
}
