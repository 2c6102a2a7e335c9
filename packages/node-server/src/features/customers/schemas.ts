// The schemas of requests and answers about customers, as admins see them.
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import { Balance, BetStatus, closed, Count, pageOf, Time, UserId } from "../../contract/scalars.ts";
import { CustomerTermsAnswer, HeldGains, LimitsAnswer } from "../accounts/schemas.ts";
import { betDetailFields } from "../bets/schemas.ts";

export const UserParams = closed({ id: UserId });
export const LatestBetsQuery = closed({ userId: Type.Optional(UserId), ...paging, consistency: Consistency });
export const GameBetsQuery = closed({
  status: Type.Optional(BetStatus),
  ...paging,
  consistency: Consistency,
});
export const CustomerBetAnswer = closed({ ...betDetailFields, userId: UserId });
export const CustomerBetsPage = pageOf(CustomerBetAnswer);

export const CustomerAnswer = closed({
  userId: UserId,
  balance: Balance,
  withdrawable: Count,
  heldGains: Type.Optional(HeldGains),
  openStake: Count,
  seq: Count,
  openedAt: Time,
  limits: LimitsAnswer,
  terms: CustomerTermsAnswer,
});
