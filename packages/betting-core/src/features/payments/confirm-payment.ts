// A cashier says that money has arrived or left. Its reference moves money once: the same call again changes nothing, and
// gets the first answer.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { depositRefusal } from "../../kernel/accounts/deposit.ts";
import { withdrawalRefusal } from "../../kernel/accounts/withdraw.ts";
import type { Decided } from "../../kernel/apply/declaration.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import {
  added,
  fieldsOf,
  flag,
  label,
  number,
  oneOf,
  optional,
  userId,
} from "../../kernel/base/bytes/layout.ts";
import { CHARGEBACKS_MAX, DEPOSITS_MAX } from "../../kernel/base/money.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import type { MinorUnits, UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { closedAgain, isClosedForGood } from "./close-payment.ts";
import { judgementOf } from "./hooks.ts";
import { moneyRefusalAgain } from "./money-refusal-again.ts";
import { notePayment, openPayment, takeStep } from "./payment-steps.ts";
import { type PaymentBooked, paymentBooked } from "./payment-view.ts";
import { lastStepOf, PAYMENT_KINDS, type PaymentKind, type PaymentRecord } from "./payments-table.ts";
import { arePayoutsHeld } from "./payouts-held.ts";
import { providerReference, referenceFault } from "./references-table.ts";
import { doubtAbout } from "./unearned-money.ts";
import { refuseBlocked } from "../site-book/site-users.ts";

/** Confirms a withdrawal that waits, or a deposit that is not closed for good. Money that has arrived is never refused. */
export interface ConfirmPayment extends Envelope {
  readonly type: "confirmPayment";
  readonly paymentId: number;
  /** This is the provider's id of the movement, with 1 to 255 characters, or to 64 before version 5. */
  readonly reference: string;
  /** This much really arrived, if that is not what the customer asked for. */
  readonly amount?: MinorUnits;
  /**
   * The deposit is credited already, and the reference names that same transfer. No money moves, and the reference can
   * credit nothing later; from version 10 on.
   */
  readonly sameTransfer?: boolean;
}

/** Requests and confirms a payment in one entry, under every rule. It is tested like a customer's own request. */
export interface EnterPayment extends Envelope {
  readonly type: "enterPayment";
  readonly userId: UserId;
  /** A chargeback takes the money whatever the balance is. */
  readonly kind: PaymentKind;
  readonly amount: MinorUnits;
  readonly reference: string;
  readonly reason?: string;
}

export const confirmPayment: Declaration<ConfirmPayment, PaymentBooked> = {
  type: "confirmPayment",
  since: 3,
  actor: "any",
  body: fieldsOf({
    paymentId: number,
    reference: providerReference,
    amount: optional(someAmount),
    sameTransfer: added(SINCE.matchedTransfers, flag),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, paymentId, reference } = command;
    const known = confirmedOrRefused(state, command);
    if (known !== undefined) return known;
    const payment = state.payments.inMemory(paymentId) as PaymentRecord;
    const last = lastStepOf(payment);
    const { amount = last.amount } = command;
    if (command.sameTransfer === true) {
      if (amount !== last.amount) return invalid("amount", `must be the ${last.amount} that were credited`);
      if (trialAt !== undefined) return 0;
      state.references.add(reference, paymentId);
      const after = { paymentId, amount, reference, sameTransferAs: last.reference! };
      state.note(type, { actor, userId: state.accounts.nameOf(payment.account), after });
      return paymentId;
    }
    if (payment.kind === "withdrawal" && amount !== last.amount)
      return invalid("amount", `of a withdrawal cannot change; it is ${last.amount}`);
    const isDeposit = payment.kind === "deposit";
    if (isDeposit && state.counters.deposits + amount > DEPOSITS_MAX)
      return invalid("amount", "is more than the book can hold");
    if (trialAt !== undefined) return 0;
    const own = last.state === "requested" ? last.amount : 0;
    const breach = isDeposit ? depositRefusal(state, payment.account, amount, own)?.code : undefined;
    takeStep(state, paymentId, payment, {
      state: "confirmed",
      amount,
      reference,
      ...present("breach", breach),
    });
    notePayment(state, type, actor, paymentId);
    return paymentId;
  },

  answer: confirmedAnswer,
  refusal: (state, { paymentId, reference }, code) =>
    usedAgain(state, reference, code) ?? closedAgain(state, paymentId, code),
};

export const enterPayment: Declaration<EnterPayment, PaymentBooked> = {
  type: "enterPayment",
  since: 3,
  actor: "any",
  body: fieldsOf({
    userId,
    kind: oneOf(PAYMENT_KINDS, { deposit: 3, withdrawal: 3, chargeback: 3 }),
    amount: someAmount,
    reference: providerReference,
    reason: optional(label),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, userId, kind, amount, reference, reason } = command;
    const known = confirmedOrRefused(state, command);
    if (known !== undefined) return known;
    const account = state.accounts.find(userId);
    if (account === 0) return invalid("userId", "has no account");
    const refusal = REFUSALS[kind](state, account, amount);
    if (refusal !== undefined) return refusal;
    if (trialAt !== undefined) return 0;
    const id = openPayment(state, account, kind, {
      state: "confirmed",
      amount,
      reference,
      ...present("reason", reason),
    });
    notePayment(state, type, actor, id);
    return id;
  },

  answer: confirmedAnswer,
  refusal: (state, { userId, amount, reference }, code) =>
    usedAgain(state, reference, code) ?? moneyRefusalAgain(state, userId, amount, code),
};

const REFUSALS: Readonly<
  Record<PaymentKind, (state: BookState, account: number, amount: number) => Rejection | undefined>
> = {
  deposit: (state, account, amount) =>
    refuseBlocked(state, account) ?? depositRefusal(state, account, amount),
  withdrawal(state, account, amount) {
    if (arePayoutsHeld(state)) return { code: "payouts_held" };
    // A cashier enters a withdrawal before paying it, and takes success as leave to pay. So it cannot wait for a review.
    const needsReview =
      judgementOf(state, account, "withdrawal", amount).review !== undefined ||
      state.cashierHooks.isHeld(state, { account, entered: amount }) ||
      doubtAbout(state, { account }, amount) !== undefined;
    return (
      withdrawalRefusal(state, account, amount) ?? (needsReview ? { code: "review_required" } : undefined)
    );
  },
  chargeback: ({ counters: { chargebacks = 0 } }, _account, amount) =>
    chargebacks + amount > CHARGEBACKS_MAX ? invalid("amount", "is more than the book can hold") : undefined,
};

/**
 * Decides what follows from the reference and the payment alone. It reads a file only if one of the two has left memory.
 *
 * @returns the id of the payment if the command repeats its confirmation, a refusal, or undefined if the command is new
 */
export function confirmedOrRefused(
  state: BookState,
  command: ConfirmPayment | EnterPayment,
): number | Rejection | undefined {
  const { archive, payments, references } = state;
  const fault = referenceFault(state.version, "reference", command.reference);
  if (fault !== undefined) return fault;
  if (command.type === "confirmPayment" && !isIntegerIn(command.paymentId, 1, payments.count))
    return { code: "payment_not_found", paymentId: command.paymentId };
  const paymentId = references.find(command.reference);
  if (paymentId !== 0) {
    const isForgotten = payments.isArchived(paymentId) && payments.segmentOf(paymentId) <= archive.forgotten;
    return !isForgotten && isRepeat(state, command, paymentId)
      ? paymentId
      : { code: "reference_used", paymentId };
  }
  if (command.type === "enterPayment") return undefined;
  const payment = payments.get(command.paymentId) as PaymentRecord;
  const now = lastStepOf(payment).state;
  if (command.sameTransfer === true) {
    if (payment.kind !== "deposit" || now !== "confirmed")
      return invalid("sameTransfer", "is only for a deposit that is credited");
    return isClosedForGood(state, payment) ? { code: "payment_closed", paymentState: now } : undefined;
  }
  const isLate = payment.kind === "deposit" && now !== "confirmed" && !isClosedForGood(state, payment);
  return now === "requested" || isLate ? undefined : { code: "payment_closed", paymentState: now };
}

function isRepeat(
  { accounts, payments }: BookState,
  command: ConfirmPayment | EnterPayment,
  id: number,
): boolean {
  const payment = payments.get(id) as PaymentRecord;
  const { amount } = lastStepOf(payment);
  if ((command.amount ?? amount) !== amount) return false;
  if (command.type === "confirmPayment") return command.paymentId === id;
  return command.kind === payment.kind && accounts.find(command.userId) === payment.account;
}

function confirmedAnswer(state: BookState, _command: unknown, { reference, index }: Decided): PaymentBooked {
  return paymentBooked(state, reference, "confirmed", index);
}

function usedAgain({ references }: BookState, reference: string, code: RejectionCode): Rejection | undefined {
  return code === "reference_used" ? { code, paymentId: references.find(reference) } : undefined;
}
