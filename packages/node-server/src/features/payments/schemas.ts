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

const HOLD_CAUSES = ["upgrade", "disabled", "playMoney", "gift"] as const;
export const HoldCause = Type.Enum(HOLD_CAUSES);

export const PaymentKind = Type.Enum(["deposit", "withdrawal", "chargeback"]);
export const PaymentState = Type.Enum(["requested", "confirmed", "failed", "cancelled"]);
export const Reference = Type.String({
  minLength: 1,
  maxLength: 255,
  pattern: TEXT_PATTERN,
  description: "the provider's id of the movement: 1 to 255 characters on one line",
});

export const LastingId = Type.String({
  pattern: "^[0-9a-f]{16}-[1-9][0-9]{0,14}$",
  description: "the id of a payment that no restore repeats or changes, such as 3f9a0c5d17e2b864-12",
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
  lastingId: Type.Optional(LastingId),
  payReference: Type.Optional(
    Type.String({
      description:
        "The 18 letters and digits to give with a bank transfer. They have a check, and name the customer",
    }),
  ),
  destinationAt: Type.Optional(Time),
  underReview: Type.Optional(
    Type.Literal(true, {
      description: "Staff must still review the profit in this withdrawal, or the failure of this deposit",
    }),
  ),
  customerDisabled: Type.Optional(
    Type.Literal(true, {
      description:
        "For cashiers: the owner of this waiting withdrawal is disabled or erased, so find out who has asked for it before you pay. " +
        "It may be absent while auth-server does not respond",
    }),
  ),
  heldFor: Type.Optional(
    Type.Enum(HOLD_CAUSES, {
      description:
        "For cashiers: an admin must release this withdrawal first. A program may have sent it before claims were required, " +
        "or its owner was disabled, has held play money, or has only had the welcome gift",
    }),
  ),
  holds: Type.Optional(
    Type.Array(closed({ cause: HoldCause, owner: Type.String(), text: Type.String(), since: Time }), {
      description:
        "For cashiers: all holds that the book has stored for it, oldest first. Each needs a release of its own",
    }),
  ),
  waitsFor: Type.Optional(
    Type.String({
      description:
        "For cashiers: which request or proposed correction needs this withdrawal's money. Nobody can claim it until that is decided",
    }),
  ),
  claimedBy: Type.Optional(
    Type.With(UserId, { description: "For cashiers: the person whose claim it is under" }),
  ),
  failedReference: Type.Optional(
    Type.String({
      description: "For cashiers: the provider has reported this as failed, after the deposit was credited",
    }),
  ),
  claim: Type.Optional(
    closed({
      by: Type.Enum(["cashier", "person", "restore"], {
        description: "For cashiers: who may have sent the withdrawal",
      }),
      at: Time,
      providerReference: orNull(Type.String()),
    }),
  ),
});
export type PaymentAnswer = Type.Static<typeof PaymentAnswer>;

export const PaymentBookedAnswer = closed({ payment: PaymentAnswer, balance: Balance, seq: Count });
export const PaymentClaimedAnswer = closed({ payment: PaymentAnswer });
