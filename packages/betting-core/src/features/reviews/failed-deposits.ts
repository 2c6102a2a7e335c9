// The provider says that a deposit has failed, although the book has credited it. Reports can come out of order, so a person
// decides whether the money is taken back.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number, optional, reason } from "../../kernel/base/bytes/layout.ts";
import { invalid, isRefusal } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isClosedForGood } from "../payments/close-payment.ts";
import { enterPayment } from "../payments/confirm-payment.ts";
import { storePayment, withEndedReview } from "../payments/payment-steps.ts";
import { lastStepOf } from "../payments/payments-table.ts";
import { providerReference, referenceFault } from "../payments/references-table.ts";

/** Puts a credited deposit under review. */
export interface DoubtDeposit extends Envelope {
  readonly type: "doubtDeposit";
  readonly paymentId: number;
  /** The provider's id of what has failed. If it is not the deposit's own, it may be that of an earlier attempt. */
  readonly reference: string;
}

/** Ends the review of a deposit. */
export interface DecideDeposit extends Envelope {
  readonly type: "decideDeposit";
  readonly paymentId: number;
  /** A chargeback with this reference takes the money back. Without one, the deposit stands. */
  readonly reference?: string;
  readonly reason: string;
}

export const doubtDeposit: Declaration<DoubtDeposit, Changed> = {
  type: "doubtDeposit",
  since: SINCE.paymentReviews,
  actor: "any",
  body: fieldsOf({ paymentId: number, reference: providerReference }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  decide(state, { type, actor, paymentId, reference }) {
    const fault = referenceFault(state.version, "reference", reference);
    if (fault !== undefined) return fault;
    const payment = state.payments.inMemory(paymentId);
    if (
      payment?.kind !== "deposit" ||
      lastStepOf(payment).state !== "confirmed" ||
      isClosedForGood(state, payment)
    )
      return invalid("paymentId", "is not a deposit that was credited in the last 30 days");
    if (!isNewFailure(reference, lastStepOf(payment).reference, payment.review?.reference)) return 0;
    storePayment(state, paymentId, { ...payment, review: { cause: "failed", reference } });
    state.note(type, {
      actor,
      userId: state.accounts.nameOf(payment.account),
      after: { paymentId, reference },
    });
    return 1;
  },

  answer: changedOrNot,
};

/** Staff see a deposit's first failure. They see it again only if the credited movement itself fails later. */
export function isNewFailure(
  reported: string,
  credited: string | null | undefined,
  known: string | undefined,
): boolean {
  return known === undefined || (reported === credited && known !== credited);
}

export const decideDeposit: Declaration<DecideDeposit, Changed> = {
  type: "decideDeposit",
  since: SINCE.paymentReviews,
  actor: "any",
  body: fieldsOf({ paymentId: number, reference: optional(providerReference), reason }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  hasTrial: true,
  decide(state, { type, actor, paymentId, reference, reason }, trialAt) {
    let payment = state.payments.reviews.get(paymentId);
    if (payment?.kind !== "deposit") return { code: "review_changed" };
    if (trialAt !== undefined) return 0;
    const userId = state.accounts.nameOf(payment.account);
    const { amount, reference: credited } = lastStepOf(payment);
    if (reference !== undefined) {
      if (state.references.find(reference) !== 0)
        return invalid("reference", "has moved other money already");
      const taken = enterPayment.decide(state, {
        type: "enterPayment",
        actor,
        userId,
        kind: "chargeback",
        amount,
        reference,
      });
      if (isRefusal(taken)) return taken;
      // No later report is news now, so the money cannot be taken back twice.
      payment = { ...payment, review: { cause: "failed", reference: credited! } };
    }
    storePayment(state, paymentId, withEndedReview(state, payment));
    state.note(type, {
      actor,
      userId,
      reason,
      after: { paymentId, takenBack: reference === undefined ? 0 : amount },
    });
    return 1;
  },

  answer: changedOrNot,
};
