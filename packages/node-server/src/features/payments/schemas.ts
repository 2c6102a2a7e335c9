// Payments on the wire.
import { Type } from "typebox";
import {
  Amount,
  Balance,
  closed,
  Count,
  Id,
  orNull,
  TEXT_PATTERN,
  Time,
  UserId,
} from "../../contract/scalars.ts";

export const PaymentKind = Type.Enum(["deposit", "withdrawal", "chargeback"]);
export const PaymentState = Type.Enum(["requested", "confirmed", "failed", "cancelled"]);
export const Reference = Type.String({
  minLength: 1,
  maxLength: 64,
  pattern: TEXT_PATTERN,
  description: "the provider's id of the movement: 1 to 64 characters on one line",
});

export const PaymentAnswer = closed({
  id: Id,
  userId: UserId,
  kind: PaymentKind,
  amount: Amount,
  state: PaymentState,
  reference: orNull(Type.String()),
  requestedAt: Time,
  decidedAt: orNull(Time),
  reason: orNull(Type.String()),
  breach: Type.Optional(
    Type.Enum(["excluded", "not_verified", "limit_reached"], {
      description: "For cashiers: the deposit arrived although this would have refused it. Pay it back",
    }),
  ),
});
export type PaymentAnswer = Type.Static<typeof PaymentAnswer>;

export const PaymentBookedAnswer = closed({ payment: PaymentAnswer, balance: Balance, seq: Count });
