// The schemas of requests and answers about customers, as admins see them.
import { Type } from "typebox";
import { Consistency, paging, To } from "../../contract/requests.ts";
import {
  Balance,
  BetStatus,
  closed,
  Count,
  Id,
  OPEN_LIST,
  pageOf,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { CustomerTermsAnswer, Disputed, HeldGains, LimitsAnswer, PendingMoney } from "../accounts/schemas.ts";
import { betDetailFields, CashOutNow } from "../bets/schemas.ts";

export const UserParams = closed({ id: UserId });
export const LatestBetsQuery = closed({
  userId: Type.Optional(UserId),
  status: Type.Optional(BetStatus),
  from: Type.Optional(
    Type.With(Time, { description: "Only the bets that were placed at this time or later" }),
  ),
  to: To,
  ...paging,
  consistency: Consistency,
});
export const GameBetsQuery = closed({
  status: Type.Optional(BetStatus),
  ...paging,
  consistency: Consistency,
});
export const CustomerBetAnswer = closed({ ...betDetailFields, userId: UserId });
export const OneCustomerBetAnswer = closed({ ...CustomerBetAnswer.properties, cashOut: CashOutNow });
export const CustomerBetsPage = pageOf(CustomerBetAnswer);

export const CustomerAnswer = closed({
  userId: UserId,
  balance: Balance,
  withdrawable: Count,
  withoutReview: Type.Optional(Count),
  disputed: Type.Optional(Disputed),
  holds: Type.Optional(
    Type.Array(
      closed({
        cause: Type.Enum(["request", "proposal"], { description: OPEN_LIST }),
        owner: Type.String({ description: "The request's author, or the feed" }),
        text: Type.String(),
        amount: Count,
        requestId: Type.Optional(Id),
        fixtureId: Type.Optional(Id),
      }),
      { description: "The 20 decisions that would take most of `disputed`. Two may take the same money" },
    ),
  ),
  heldGains: Type.Optional(HeldGains),
  pending: Type.Optional(PendingMoney),
  payBack: Type.Optional(
    Type.With(Count, { description: "How much of their deposits must still be paid back" }),
  ),
  openStake: Count,
  seq: Count,
  openedAt: Time,
  limits: LimitsAnswer,
  room: Type.Optional(
    Type.Array(
      closed({
        limit: Type.Enum(["deposit", "stake", "loss"]),
        window: Type.Enum(["day", "week", "month"]),
        remaining: Count,
      }),
      { description: "The customer's own limits that leave least, for a deposit and for a bet" },
    ),
  ),
  terms: CustomerTermsAnswer,
});
