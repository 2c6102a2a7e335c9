// The answers about winners. They have ids and bets, and nothing else about a customer.
import { Type } from "typebox";
import {
  AmountOrZero,
  Balance,
  BasisPoints,
  closed,
  Count,
  Id,
  OddsOrNull,
  orNull,
  Time,
  UserId,
} from "../../contract/scalars.ts";

export const stakeTermFields = { stakeMax: Type.Optional(AmountOrZero), shareBp: Type.Optional(BasisPoints) };

const Winner = closed({
  userId: Type.With(UserId, { description: "The person's oldest account" }),
  linked: Type.Array(UserId, { description: "The person's other accounts" }),
  picks: Type.With(Count, { description: "Singles, and legs of accumulators" }),
  matches: Count,
  staked: Count,
  profit: Type.With(Balance, { description: "What the bets that have ended paid beyond their stakes" }),
  edgeBp: orNull(
    Type.Integer({ description: "How far the odds were above the closing odds, weighted by stake" }),
  ),
  score: Type.Number({ description: "The edge in standard errors. Luck seldom gives more than 4" }),
  beforeMove: Type.With(Count, { description: "Matches with a pick just before its price fell" }),
  beforeGoal: Type.With(Count, { description: "Matches with a pick just before a goal or a red card" }),
  together: Type.Array(closed({ userId: UserId, matches: Count }), {
    description: "Other people who often took the same price within a minute",
  }),
  terms: closed(stakeTermFields),
});

const JudgedPick = closed({
  kind: Type.Enum(["single", "leg"]),
  id: Type.With(Id, { description: "The id of the single or the accumulator" }),
  gameId: Id,
  question: Type.String(),
  label: Type.String(),
  placedAt: Time,
  stake: Type.With(Count, { description: "The legs of an accumulator share its cost equally" }),
  odds: Type.Number({ description: "Decimal odds" }),
  isPool: Type.Optional(
    Type.Literal(true, { description: "The bet is in a pool, so its payout ignores `odds`" }),
  ),
  closingOdds: OddsOrNull,
  beforeMove: Type.Boolean(),
  beforeGoal: Type.Boolean(),
});

const period = {
  from: Time,
  shortened: Type.Boolean({
    description: "The period had over a million picks, so `from` is later than was asked",
  }),
};

export const WinnersAnswer = closed({ ...period, items: Type.Array(Winner) });
export const WinnerAnswer = closed({ ...period, customer: Winner, picks: Type.Array(JudgedPick) });
