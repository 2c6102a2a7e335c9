// Staff have reviewed withdrawals, and let them go to the cashier. To decline one, they fail it.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, listOf, number } from "../../kernel/base/bytes/layout.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { storePayment, withEndedReview } from "../payments/payment-steps.ts";
import { clearUnreviewed, unreviewedOfPerson } from "./unreviewed-profit.ts";

export const REVIEWS_MAX = 50;

/** Approves all of these reviews, or none. Profit that is still in a balance stays unreviewed. */
export interface ApproveProfit extends Envelope {
  readonly type: "approveProfit";
  /** Each names the `profit` that its review showed, and covers no more. */
  readonly reviews: readonly { readonly paymentId: number; readonly profit: number }[];
}

export const approveProfit: Declaration<ApproveProfit, Changed> = {
  type: "approveProfit",
  since: SINCE.paymentReviews,
  actor: "any",
  body: fieldsOf({
    reviews: listOf(fieldsOf<ApproveProfit["reviews"][number]>({ paymentId: number, profit: number })),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, { type, actor, reviews }) {
    const open = state.payments.reviews;
    const ids = new Set(reviews.map(({ paymentId }) => paymentId));
    if (ids.size === 0 || ids.size > REVIEWS_MAX || ids.size < reviews.length)
      return invalid("reviews", `must name 1 to ${REVIEWS_MAX} different withdrawals`);
    for (const { paymentId, profit: shown } of reviews) {
      const payment = open.get(paymentId);
      if (
        payment?.profit === undefined ||
        payment.profit + unreviewedOfPerson(state, payment.account) > shown
      )
        return { code: "review_changed" };
    }
    for (const paymentId of ids) {
      const payment = open.get(paymentId)!;
      const profit = payment.profit! + unreviewedOfPerson(state, payment.account);
      clearUnreviewed(state, payment.account);
      storePayment(state, paymentId, withEndedReview(state, payment));
      state.note(type, {
        actor,
        userId: state.accounts.nameOf(payment.account),
        after: { paymentId, profit },
      });
    }
    return 1;
  },

  answer: changedOrNot,
};
