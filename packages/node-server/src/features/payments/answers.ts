// Payments as their owners and cashiers see them.
import type { PaymentBooked, PaymentView, UnixMillis } from "@quorumbook/betting-core";
import { HOLD_TEXTS } from "@quorumbook/betting-core/internal";
import { messageText } from "../../contract/message-text.ts";
import { timeToWire } from "../../contract/times.ts";
import type { PaymentAnswer } from "./schemas.ts";

export function ownPaymentAnswer(payment: PaymentView): PaymentAnswer {
  const { id, userId, kind, amount, state, reference, requestedAt, decidedAt, reason } = payment;
  const times = {
    requestedAt: timeToWire(requestedAt),
    decidedAt: decidedAt === null ? null : timeToWire(decidedAt),
  };
  const { lastingId, payReference, underReview } = payment;
  const waiting = state === "requested" && {
    ...(underReview && { underReview }),
    ...(kind === "deposit" && lastingId !== undefined && { lastingId }),
    ...(kind === "deposit" && payReference !== undefined && { payReference }),
  };
  return { id, userId, kind, amount, state, reference, ...times, reason, ...waiting };
}

export function cashierPaymentAnswer(payment: PaymentView): PaymentAnswer {
  const { breach, lastingId, payReference, claim, holds, underReview, failedReference } = payment;
  const destinationAt = destinationTimeOf(payment);
  return {
    ...ownPaymentAnswer(payment),
    ...(breach !== undefined && { breach }),
    ...(lastingId !== undefined && { lastingId }),
    ...(payReference !== undefined && { payReference }),
    ...(destinationAt !== undefined && { destinationAt: timeToWire(destinationAt) }),
    ...(underReview && { underReview }),
    ...(holds && {
      heldFor: holds[0]!.cause,
      holds: holds.map(({ cause, owner, since }) => ({
        cause,
        owner,
        text: HOLD_TEXTS[cause],
        since: timeToWire(since),
      })),
    }),
    ...(failedReference !== undefined && { failedReference }),
    ...(claim && {
      claim: { by: claim.by, at: timeToWire(claim.at), providerReference: claim.reference ?? null },
    }),
  };
}

/** A withdrawal keeps the destination of its claim. A request that was paid without one keeps that of its confirmation. */
function destinationTimeOf({ kind, claim, steps: [, decision] }: PaymentView): UnixMillis | undefined {
  if (kind !== "withdrawal") return undefined;
  return claim?.at ?? (decision?.state === "confirmed" ? decision.at : undefined);
}

export function bookedAnswer({ payment, balance, seq }: PaymentBooked, answer = ownPaymentAnswer) {
  return { payment: answer(payment), balance, seq };
}

export function paymentChangedText(index: number, payment: PaymentAnswer): string {
  return messageText({ type: "paymentChanged", index, payment });
}
