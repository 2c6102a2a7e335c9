// The routes in `contract.ts` that can need a second admin.
import { refused } from "../../http/route-steps.ts";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { heldDebits } from "../approvals/held-money.ts";
import { gainOf } from "../approvals/lookups.ts";
import { underEveryWord } from "../approvals/risks.ts";
import { aboutPayment } from "../payments/payment-drafts.ts";
import type { REVIEW_ROUTES } from "./contract.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_REVIEWS: GuardedRoutes<typeof REVIEW_ROUTES> = {
  "POST /api/admin/reviews/approve": {
    risks({ body: { reviews } }, { book }) {
      // Otherwise the first admin could name a withdrawal or a profit that is yet to come.
      if (reviews.some(({ paymentId, profit }) => book.reviews.withdrawal(paymentId)?.profit !== profit))
        throw refused({ code: "review_changed" });
      return underEveryWord("Every review of profit takes two admins.");
    },
    waits: "aDay",
    // `risks` refuses a review that has changed.
    check: null,
    stops: null,
    holds: null,
    summary({ body: { reviews } }, { book, money }) {
      const found = reviews.flatMap(({ paymentId, profit }) => {
        const payment = book.payment(paymentId);
        return payment === undefined ? [] : { ...payment, profit };
      });
      return {
        title: "Approve reviewed withdrawals",
        values: found.map(({ id, amount, profit }) => [
          `Withdrawal ${id}`,
          `${money(amount)}, and the review covers a profit of ${money(profit)}`,
        ]),
        gains: new Map(found.map(({ userId }) => [userId, 0])),
        notes: [`${money(found.reduce((sum, { amount }) => sum + amount, 0))} may then be paid out.`],
      };
    },
  },
  "POST /api/admin/payments/:id/decide-failure": {
    waits: "aDay",
    check: ({ params, body: { reason } }, scene) =>
      tryCommand(scene, "decideDeposit", { paymentId: params.id, reason }),
    stops: null,
    holds({ params, body }, scene) {
      const deposit = body.takeBack ? scene.book.payment(params.id) : undefined;
      if (deposit === undefined) return {};
      return heldDebits(scene, [{ userId: deposit.userId, amount: deposit.amount, depositId: deposit.id }]);
    },
    summary: ({ params, body: { takeBack } }, scene) =>
      aboutPayment(
        scene,
        params.id,
        takeBack ? "Take back a failed deposit" : "Let a failed deposit stand",
        ({ userId, amount }) => ({
          gains: gainOf(userId, takeBack ? 0 - amount : 0),
          notes: [
            !takeBack &&
              `The customer keeps ${scene.money(amount)}, although the provider has reported it as failed.`,
          ],
        }),
      ),
  },
};
