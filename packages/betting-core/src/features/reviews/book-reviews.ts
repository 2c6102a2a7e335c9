// The queries about payments under review.

import type { UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { moneyAfterCorrections } from "../payments/claim-payment.ts";
import { isSent } from "../payments/open-reviews.ts";
import { type PaymentView, paymentView } from "../payments/payment-view.ts";
import type { PaymentKind, PaymentRecord } from "../payments/payments-table.ts";
import {
  hasLostItsDeposit,
  mostWithoutReview,
  unreviewedOfPerson,
  unreviewedOfWeek,
} from "./unreviewed-profit.ts";
import type { Steps } from "../positions/steps.ts";
import { REVIEWS_MAX } from "./approve-profit.ts";
import { evidenceOf } from "./evidence.ts";
import type { ProfitEvidence, ReviewView } from "./views.ts";

/** The payments that staff must look at. */
export interface BookReviews {
  /** The 50 oldest withdrawals under review. A chargeback that takes out profit counts as one. */
  withdrawals(): ReviewView[];
  /** Returns undefined unless this payment is a withdrawal under review. */
  withdrawal(paymentId: number): ReviewView | undefined;
  /** The 50 oldest credited deposits that have failed at the provider. */
  failedDeposits(): PaymentView[];
  /**
   * Whether all withdrawals of this customer wait for the review of a chargeback or a failed deposit. From version 8, they
   * also wait during a debt, including one that a queued correction is about to leave.
   */
  holdsPayoutsOf(userId: UserId): boolean;
  /** The largest withdrawal that needs no review at that time, whatever the balance is. Without the rule, it is `Infinity`. */
  mostWithoutReview(userId: UserId, at?: number): number;
  /** The profit that counts against `weekMax` at that time. */
  weekProfit(at?: number): number;
  /** Reads the bets of a review's person, also in the archive. The book may apply entries between its steps. */
  evidence(review: ReviewView): Steps<ProfitEvidence>;
}

export function reviewsOf(state: BookState): BookReviews {
  const oldest = (...kinds: PaymentKind[]) =>
    state.payments.reviews
      .all()
      .filter(([, payment]) => kinds.includes(payment.kind))
      .slice(0, REVIEWS_MAX);
  return {
    withdrawals: () =>
      oldest("withdrawal", "chargeback").map(([id, payment]) => reviewView(state, id, payment)),
    withdrawal(id) {
      const payment = state.payments.reviews.get(id);
      return payment?.profit === undefined ? undefined : reviewView(state, id, payment);
    },
    failedDeposits: () => oldest("deposit").map(([id, payment]) => paymentView(state, id, payment)),
    holdsPayoutsOf(userId) {
      const account = state.accounts.find(userId);
      if (hasLostItsDeposit(state, account)) return true;
      return (
        account !== 0 && state.version >= SINCE.winnersFirst && moneyAfterCorrections(state, account) < 0
      );
    },
    mostWithoutReview: (userId, at = 0) =>
      mostWithoutReview(state, state.accounts.find(userId), Math.max(at, state.at)),
    weekProfit: (at = 0) => unreviewedOfWeek(state, Math.max(at, state.at)),
    evidence: ({ payment }) => evidenceOf(state, state.accounts.find(payment.userId)),
  };
}

function reviewView(state: BookState, id: number, payment: PaymentRecord): ReviewView {
  const earlier = unreviewedOfPerson(state, payment.account);
  return {
    payment: paymentView(state, id, payment),
    cause: payment.review?.cause === "week" ? "week" : "person",
    profit: payment.profit! + earlier,
    earlier,
    isSent: isSent(payment),
  };
}
