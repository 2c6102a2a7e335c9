// The schemas of requests and answers about a customer's own money and limits.
import { Type } from "typebox";
import { Consistency, paging, To } from "../../contract/requests.ts";
import {
  Amount,
  AmountOrZero,
  Balance,
  BasisPoints,
  closed,
  Count,
  Id,
  Index,
  OPEN_LIST,
  pageOf,
  Time,
  UserId,
} from "../../contract/scalars.ts";

export const LimitsQuery = closed({
  remaining: Type.Optional(
    Type.Enum(["true", "false"], { description: "true: also what is left for a bet" }),
  ),
  consistency: Consistency,
});
export const TransactionsQuery = closed({ to: To, ...paging, consistency: Consistency });

export const AmountBody = closed({ amount: Amount });

const LimitWindows = closed({
  day: Type.Optional(Amount),
  week: Type.Optional(Amount),
  month: Type.Optional(Amount),
});
export const limitFields = {
  deposit: LimitWindows,
  stake: LimitWindows,
  loss: LimitWindows,
  excludedUntil: Type.Optional(Time),
};
export const LimitsBody = closed(limitFields);
export type LimitsRequest = Type.Static<typeof LimitsBody>;

export const HeldGains = closed({ amount: Count, until: Time });
export const PendingMoney = closed({
  amount: Count,
  parts: Type.Array(
    closed({
      reason: Type.Enum(["result", "review", "approval"], {
        description:
          "result: the matches have no results yet. review: the cash-out waits in the inbox. " +
          "approval: the gain waits for an admin, and cannot be staked either",
      }),
      amount: Count,
      until: Type.Optional(Time),
    }),
  ),
});
export const Disputed = Type.With(Count, {
  description:
    "A decision that waits for staff would take this much back. Until then, it can be neither staked nor paid out",
});
export const BalanceAnswer = closed({
  userId: UserId,
  balance: Balance,
  withdrawable: Type.Optional(Count),
  withoutReview: Type.Optional(Count),
  disputed: Type.Optional(Disputed),
  heldGains: Type.Optional(HeldGains),
  pending: Type.Optional(PendingMoney),
  openStake: Count,
  seq: Count,
});
export const BookedAnswer = closed({ balance: Balance, seq: Count, index: Index });

export const TransactionsPage = pageOf(
  closed({
    seq: Count,
    index: Index,
    at: Time,
    cause: Type.Enum(["welcome", "deposit", "withdrawal", "stake", "payout", "refund", "adjustment"], {
      description: OPEN_LIST,
    }),
    amount: Balance,
    balance: Balance,
    gameId: Type.Optional(Id),
    betId: Type.Optional(Id),
    paymentId: Type.Optional(Id),
    allowance: Type.Optional(Type.Literal(true)),
    credit: Type.Optional(
      Type.Literal(true, { description: "The adjustment is a credit by an admin, or its reversal" }),
    ),
    creditId: Type.Optional(Id),
    reason: Type.Optional(Type.String({ description: "Why the credit was reversed" })),
    season: Type.Optional(Type.Enum(["start", "offset"])),
    multipleId: Type.Optional(Id),
  }),
);
export const customerTermFields = {
  verified: Type.Optional(Type.Boolean()),
  stakeMax: Type.Optional(AmountOrZero),
  shareBp: Type.Optional(BasisPoints),
};

export const CustomerTermsAnswer = closed(customerTermFields);
export const NetDeposits = closed({ amount: Balance, since: Time });
export const LimitsAnswer = closed({
  ...limitFields,
  waitsForReturn: Type.Optional(
    Type.Literal(true, {
      description: "The exclusion holds beyond `excludedUntil`, until the customer confirms",
    }),
  ),
  pending: Type.Optional(
    closed({ ...limitFields, at: Time, needsConfirmation: Type.Optional(Type.Literal(true)) }),
  ),
  prompt: Type.Optional(Type.Enum(["firstLimit", "review"], { description: OPEN_LIST })),
  netDeposits: Type.Optional(NetDeposits),
  terms: Type.Optional(CustomerTermsAnswer),
  remaining: Type.Optional(
    closed({
      amount: Count,
      limit: Type.Enum(["stake", "loss"]),
      window: Type.Enum(["day", "week", "month"]),
      growsAt: Type.Optional(Time),
    }),
  ),
});
export type LimitsAnswer = Type.Static<typeof LimitsAnswer>;
