// Reviews and their evidence on the wire.
import { Type } from "typebox";
import { Balance, closed, Count, Id, Odds, Time, UserId } from "../../contract/scalars.ts";
import { PaymentAnswer } from "../payments/schemas.ts";

const money = (description: string) => Type.Integer({ minimum: 0, description });

export const ReviewAnswer = closed({
  payment: PaymentAnswer,
  cause: Type.Enum(["person", "week"], { description: "Which number of the rule the withdrawal has passed" }),
  profit: money("What an approval covers: the profit in the withdrawal, and `earlier`"),
  earlier: money("The profit that the person has withdrawn without a review since their last one"),
  isSent: Type.Boolean({ description: "The provider has the withdrawal already" }),
});

const Win = closed({
  userId: UserId,
  kind: Type.Enum(["single", "multiple"]),
  id: Id,
  question: Type.String(),
  label: Type.String(),
  stake: Count,
  profit: money("That of the whole bet. An accumulator is listed with each of its picks"),
  isCashedOut: Type.Boolean(),
  odds: Odds,
  isPool: Type.Optional(
    Type.Literal(true, { description: "The bet was in a pool, so its payout ignored `odds`" }),
  ),
  farAbove: Type.Optional(
    Type.Number({ description: "The closing price, if the odds were at least a fifth above it" }),
  ),
});

const Refund = closed({
  userId: UserId,
  kind: Type.Enum(["cashOut", "void"]),
  bets: Count,
  paid: Count,
  onLosers: money("The part that was paid for picks which went on to lose"),
});

const Match = closed({
  fixtureId: Type.Optional(Id),
  name: Type.String(),
  wins: Type.Array(Win),
  pricedBy: Type.Union([Type.Array(UserId), Type.Null()], {
    description:
      "Who had a hand in its prices, apart from the server's feeds; null if the book does not know",
  }),
  settledBy: Type.Array(UserId),
  earlyResult: Type.Optional(closed({ at: Time, earliestEnd: Time })),
  refunded: money("The sum of everybody's hand-priced cash-outs and voids. `refunds` has the 25 largest"),
  refunds: Type.Array(Refund),
});

export const EvidenceAnswer = closed({
  ...ReviewAnswer.properties,
  won: money("What the person's winning bets have paid above their stakes"),
  unlisted: money("The part of `won` that `matches` leaves out"),
  spent: money("What their other bets have cost, including open ones"),
  given: Balance,
  matches: Type.Array(Match),
  isComplete: Type.Boolean({
    description: "It is false if there was too much to read, or the archive has forgotten some",
  }),
});
