// The routes in `contract.ts` that can need a second admin.
import { amount as someAmount, type UserId } from "@quorumbook/betting-core";
import { breachOfDeposit, HOLD_TEXTS } from "@quorumbook/betting-core/internal";
import type { Movement } from "@quorumbook/sources/statement-tables";
import { refused } from "../../http/route-steps.ts";
import type { Draft, GuardedRoutes, Scene } from "../approvals/guarded.ts";
import { heldDebits } from "../approvals/held-money.ts";
import { gainOf } from "../approvals/lookups.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { PAYMENT_ROUTES } from "./contract.ts";
import { canBeConfirmed, confirmation, depositToConfirm, isPromised } from "./explained-deposit.ts";
import { paidAlready } from "./paid-already.ts";
import { aboutPayment, BREACHES, debitsOf, KINDS } from "./payment-drafts.ts";
import { isWaitingWithdrawal } from "./payout-hold.ts";
import { tryCommand } from "../approvals/checks.ts";

export const GUARDED_PAYMENTS: GuardedRoutes<typeof PAYMENT_ROUTES> = {
  "POST /api/admin/payments": {
    waits: "aDay",
    // If a colleague confirms that deposit meanwhile, the approval must not credit the transfer as a new one.
    async effect({ body }, services) {
      const paymentId = await services.archiveAccess.read(() =>
        depositToConfirm(services, body, body.paymentId),
      );
      return paymentId === undefined ? undefined : { fields: { paymentId } };
    },
    check({ body: { paymentId: named, asNew, ...body } }, scene) {
      const paymentId = depositToConfirm(scene.services, { ...body, asNew }, named);
      const moved = { reference: body.reference, amount: someAmount(body.amount) };
      if (paymentId !== undefined) tryCommand(scene, "confirmPayment", { paymentId, ...moved });
      else tryCommand(scene, "enterPayment", { ...body, userId: body.userId as UserId, ...moved });
    },
    reference: ({ body }) => body.reference,
    stops: null,
    // An entered withdrawal is leave to pay like a claim, so a hold of its own would refuse it.
    holds: ({ body }, scene) =>
      body.kind === "chargeback"
        ? heldDebits(scene, debitsOf(gainsOfEntry(scene, body), body.reference))
        : {},
    summary({ body }, scene) {
      const { book, money } = scene;
      const explained = depositToConfirm(scene.services, body, body.paymentId);
      if (explained !== undefined) return confirmationDraft(scene, explained, body);
      const open = book.payments({
        userId: body.userId as UserId,
        kind: "deposit",
        state: "requested",
      }).items;
      return {
        title: `Enter a ${body.kind}`,
        values: [
          [KINDS[body.kind], money(body.amount)],
          ["Reference", body.reference],
        ],
        gains: gainsOfEntry(scene, body),
        warnings: [
          usedReference(scene, body.reference),
          ...(body.kind === "deposit" ? open : [])
            .filter(({ id }) => !isPromised(scene.services, id, body.reference))
            .map(
              ({ id, amount }) =>
                `The customer's deposit ${id} of ${money(amount)} still waits. If this transfer pays it, confirm that instead.`,
            ),
        ],
      };
    },
  },
  "POST /api/admin/payments/:id/confirm": {
    waits: "aDay",
    check: ({ params, body }, scene) => tryCommand(scene, "confirmPayment", confirmation(params.id, body)),
    reference: ({ body }) => body.reference,
    stops: null,
    holds: null,
    summary: ({ params, body }, scene) =>
      body.sameTransfer === true
        ? aboutPayment(scene, params.id, "Match a transfer to a deposit", ({ reference }) => ({
            values: [
              ["Reference of the transfer", body.reference],
              ["Credited under", reference ?? undefined],
            ],
            notes: ["The transfer counts as the one that was credited, and cannot be credited again."],
          }))
        : confirmationDraft(scene, params.id, body),
  },
  "POST /api/admin/payments/:id/fail": {
    waits: "aDay",
    async effect({ params, body }, { machine, archiveAccess }) {
      const payment = await archiveAccess.read(() => machine.book.payment(params.id));
      if (payment?.state !== "confirmed") return { fields: { onlyIfRequested: true } };
      if (body.returned !== true) throw paidAlready(payment);
      return undefined;
    },
    check({ params, body: { reason, despiteClaim } }, scene) {
      // Whose claim it is depends on the caller, so the handler judges that.
      const isClaimed = scene.book.payment(params.id)?.claim !== undefined;
      tryCommand(scene, "failPayment", {
        paymentId: params.id,
        reason,
        despiteClaim: despiteClaim ?? isClaimed,
      });
    },
    stops: null,
    holds: ({ params }, { book }) =>
      isWaitingWithdrawal(book.payment(params.id)) ? { withdrawals: [params.id] } : {},
    summary: ({ params, body }, scene) =>
      aboutPayment(scene, params.id, "Reject a payment", ({ kind, state, userId, amount, reference }) => {
        const isPaid = kind === "withdrawal" && state === "confirmed";
        const goesBack =
          kind === "withdrawal" && (state === "requested" || (isPaid && body.returned === true));
        return {
          title: isPaid && goesBack ? "Give back a returned withdrawal" : `Reject a ${kind}`,
          gains: gainOf(userId, goesBack ? amount : 0),
          notes: [
            state === "requested" &&
              (goesBack ? "The money is not sent, and returns to the balance." : "Nothing is credited."),
          ],
          warnings: [
            isPaid &&
              goesBack &&
              `It was paid, with the reference ${reference}. Approve only if the bank has returned it.`,
            body.despiteClaim && "It overrides the claim, although somebody may be sending the money.",
          ],
        };
      }),
  },
  "POST /api/admin/payments/:id/claim": {
    // A claim moves no money. But a reference would tell the other admin that it is too late to decline.
    risks({ params: { id }, body }, { book }) {
      if (body.providerReference === undefined) return {};
      const payment = book.payment(id);
      if (payment === undefined) throw refused({ code: "payment_not_found", paymentId: id });
      return underEveryWord(payment.underReview && "A withdrawal under review would count as sent.");
    },
    waits: "aDay",
    async check({ params: { id: paymentId }, body }, scene) {
      const { services, book, call } = scene;
      const claim = async () =>
        tryCommand(scene, "claimPayment", { paymentId, by: "person", holder: call.actor, ...body });
      const waiting = body.providerReference === undefined ? book.payment(paymentId) : undefined;
      await (waiting ? services.protections.unlessHeld(waiting.userId, { paymentId }, claim) : claim());
    },
    stops: null,
    holds: null,
    summary: ({ params, body: { providerReference } }, scene) =>
      aboutPayment(scene, params.id, "Claim a withdrawal", ({ amount }) => ({
        values: [["Provider's reference", providerReference]],
        notes: [
          `${scene.money(amount)} ${providerReference ? "counts as" : "may then be"} sent to the customer.`,
        ],
      })),
  },
  "POST /api/admin/payments/:id/release": {
    waits: "aDay",
    check: ({ params, body: { reason } }, scene) =>
      tryCommand(scene, "releasePayment", { paymentId: params.id, reason }),
    stops: null,
    holds: null,
    summary: ({ params, body: { heldFor } }, scene) =>
      aboutPayment(scene, params.id, "Release a withdrawal", ({ amount, holds = [] }) => {
        const lasting = holds.filter(({ cause }) => cause !== (heldFor ?? holds[0]?.cause));
        return {
          notes:
            lasting.length === 0
              ? [`${scene.money(amount)} may then be sent to the customer.`]
              : lasting.map(({ cause }) => `It then stays on hold. ${HOLD_TEXTS[cause]}`),
        };
      }),
  },
};

function confirmationDraft(
  scene: Scene,
  id: number,
  body: { readonly amount?: number; readonly reference: string },
): Draft {
  const { book, money } = scene;
  return aboutPayment(scene, id, "Confirm a payment", (payment) => {
    const { kind, userId } = payment;
    const { amount = payment.amount, reference } = body;
    const isCredited = canBeConfirmed(book, payment);
    const breach = isCredited && breachOfDeposit(book, payment, amount);
    return {
      title: `Confirm a ${kind}`,
      values: [
        ["Amount", money(amount), money(payment.amount)],
        ["Reference", reference],
      ],
      gains: gainOf(userId, isCredited ? amount : 0),
      notes: [isWaitingWithdrawal(payment) && `${money(amount)} counts as paid out to the customer.`],
      warnings: [
        usedReference(scene, reference),
        breach && `The customer ${BREACHES[breach]}, so the deposit must be paid back.`,
      ],
    };
  });
}

function gainsOfEntry(
  { book }: Scene,
  entry: Required<Pick<Movement, "kind" | "amount" | "reference">> & { readonly userId: string },
) {
  const { userId, kind, amount, reference } = entry;
  return gainOf(userId, book.findPayment({ reference }) ? 0 : kind === "deposit" ? amount : -amount);
}

function usedReference({ book }: Scene, reference: string): string | undefined {
  const used = book.findPayment({ reference });
  return used && `Payment ${used.id} has this reference already, so no money moves again.`;
}
