// How the summaries of requests describe a payment.
import type { PaymentView, UserId } from "@quorumbook/betting-core";
import type { Debit } from "@quorumbook/betting-core/internal";
import type { Draft, Scene } from "../approvals/guarded.ts";
import { gainOf } from "../approvals/lookups.ts";

export const KINDS = { deposit: "Deposit", withdrawal: "Withdrawal", chargeback: "Chargeback" } as const;

const STATES = {
  requested: "waiting",
  confirmed: "paid",
  failed: "rejected",
  cancelled: "cancelled",
} as const;

export const BREACHES = {
  excluded: "is excluded from betting",
  not_verified: "is not verified",
  limit_reached: "has reached a deposit limit",
} as const;

export function aboutPayment(
  scene: Scene,
  id: number,
  title: string,
  more: (payment: PaymentView) => Partial<Draft>,
): Draft {
  const payment = scene.book.payment(id);
  if (payment === undefined) return { title };
  const { kind, amount, state, claim, userId } = payment;
  const status = state === "requested" && claim !== undefined ? "claimed" : STATES[state];
  const subject = `${KINDS[kind]} ${id} of ${scene.money(amount)}, ${status}`;
  return { title, subject, gains: gainOf(userId), ...more(payment) };
}

export function debitsOf(gains: ReadonlyMap<UserId, number>, reference: string): Debit[] {
  return [...gains].map(([userId, gain]) => ({ userId, amount: 0 - gain, reference }));
}
