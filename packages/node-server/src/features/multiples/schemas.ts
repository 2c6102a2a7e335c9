// Requests and answers about multiples: see docs/reference/accumulators.md.
import { Type } from "typebox";
import {
  AcceptPolicy,
  Amount,
  Balance,
  BetStatus,
  closed,
  Count,
  Grade,
  Id,
  Index,
  Name,
  Odds,
  orNull,
  OutcomeKey,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { partsSoldFields, PlacedByKey, UnderReview } from "../bets/schemas.ts";

const Folds = Type.Array(Type.Integer({ minimum: 1, maximum: 20 }), {
  minItems: 1,
  maxItems: 20,
  description: "The sizes of the lines, ascending. The default is one line of all legs",
});
const Picks = Type.Array(closed({ gameId: Id, outcome: Name }), {
  minItems: 1,
  maxItems: 6,
  description: "One pick, or several of one football match: a builder",
});

export function legsWith<Price extends Type.TSchema>(odds: Price) {
  const place = closed({ gameId: Id, odds }, { description: "Each-way: the same outcome with more places" });
  return Type.Array(closed({ picks: Picks, odds, place: Type.Optional(place) }), {
    minItems: 1,
    maxItems: 20,
  });
}

const slipFields = { folds: Type.Optional(Folds), accept: Type.Optional(AcceptPolicy) };
export const MultipleBody = closed({ stake: Amount, ...slipFields, legs: legsWith(Odds) });
export const SlipBody = closed({
  stake: Type.Optional(Amount),
  ...slipFields,
  legs: legsWith(Type.Optional(Odds)),
});

export const MultiplePreviewAnswer = closed({
  legs: legsWith(Odds),
  lines: Count,
  cap: Count,
  fundEmpty: Type.Optional(
    Type.Literal(true, {
      description: "`cap` is 0, and the house's fund for accumulators cannot cover the smallest stake",
    }),
  ),
  cost: Type.Optional(Count),
  potentialPayout: Type.Optional(orNull(Count)),
});

const pickFields = {
  gameId: Id,
  question: Type.String(),
  label: Type.String(),
  grade: Type.Optional(Grade),
  deduction: Type.Optional(
    Type.Integer({ minimum: 0, maximum: 90, description: "Percent off the winnings" }),
  ),
};
const multipleFields = {
  id: Id,
  stake: Amount,
  folds: Folds,
  lines: Count,
  cost: Type.With(Amount, { description: "The stake times the lines" }),
  potentialPayout: Type.With(Count, {
    description: "What all legs would pay as winners, at placement. It never changes",
  }),
  potentialReturn: Type.Optional(
    Type.With(Count, {
      description:
        "What it pays now if its open picks win. An open multiple has it once a result or a deduction has changed that. Show it in place of `potentialPayout` and `potentialPayoutLeft`",
    }),
  ),
  status: BetStatus,
  payout: orNull(Count),
  placedAt: Time,
  settledAt: orNull(Time),
  index: Index,
  legs: Type.Array(
    closed({
      picks: Type.Array(closed({ ...pickFields, outcome: OutcomeKey })),
      odds: Odds,
      place: Type.Optional(closed({ ...pickFields, odds: Odds })),
    }),
  ),
  keyId: PlacedByKey,
  ...partsSoldFields,
  underReview: UnderReview,
  corrections: Type.Optional(
    Type.Array(closed({ at: Time, amount: Balance, reason: orNull(Type.String()) }), {
      description:
        "The last 20 voids and later changes, each with its public reason. In the statement, the first " +
        "end is a `payout` or a `refund`, and each later change an `adjustment`. A loss has no row",
    }),
  ),
};
export const MultipleAnswer = closed(multipleFields);
export const CustomerMultipleAnswer = closed({ ...multipleFields, userId: UserId });
export const MultipleBookedAnswer = closed({ multiple: MultipleAnswer, balance: Balance, seq: Count });

export const MultiplesExposureAnswer = closed({
  staked: Type.Optional(Type.With(Count, { description: "What the open accumulators have cost" })),
  worst: Type.Optional(
    Type.With(Balance, { description: "`staked` less the reserve: the least that the house wins" }),
  ),
  ifScoresStay: Type.Optional(
    Type.With(Balance, {
      description:
        "What it wins on those that end if every live score is the last. Absent while they are too many to count in five seconds",
    }),
  ),
  results: Type.Array(
    closed({
      gameId: Id,
      question: Type.String(),
      outcome: Type.Union([OutcomeKey, Type.Null()], { description: "Null if a void would cost most" }),
      label: orNull(Type.String()),
      reserved: Count,
    }),
  ),
  customers: Type.Array(closed({ userId: UserId, open: Count, potentialPayout: Count })),
});
