// The schemas of requests and answers about bets and cash-outs.
import { Type } from "typebox";
import { Consistency, paging, To } from "../../contract/requests.ts";
import {
  AcceptPolicy,
  Amount,
  Balance,
  BetStatus,
  closed,
  Count,
  GameStatus,
  Grade,
  Id,
  Index,
  Name,
  Odds,
  orNull,
  OutcomeKey,
  pageOf,
  PublicReason,
  Text,
  Time,
} from "../../contract/scalars.ts";
import { Deduction, OutcomeAnswer } from "../games/schemas.ts";

export const BetsQuery = closed({
  gameId: Type.Optional(Id),
  status: Type.Optional(BetStatus),
  to: To,
  ...paging,
  consistency: Consistency,
});

/** REST and the WebSocket's `placeBet` ask for a bet with these same fields. */
export const betFields = {
  gameId: Id,
  outcome: Name,
  stake: Amount,
  odds: Odds,
  accept: Type.Optional(AcceptPolicy),
  minOdds: Type.Optional(Odds),
};
export const BetBody = closed(betFields);
export type BetRequest = Type.Static<typeof BetBody>;
export const VoidBetBody = closed({
  publicReason: PublicReason,
  reason: Text,
  force: Type.Optional(Type.Boolean()),
  gameId: Type.Optional(Type.With(Id, { description: "Where given, a bet of another game is not found" })),
  odds: Type.Optional(Odds),
});
export const VoidSaleBody = closed({
  reason: Text,
  publicReason: PublicReason,
  force: Type.Optional(Type.Boolean()),
});
export const PartToSell = Type.Optional(
  Type.With(Amount, {
    description:
      "Only this much of the stake, which for an accumulator is that of each line. By default, all that is left",
  }),
);
export const CashOutQuery = closed({ stake: PartToSell, consistency: Consistency });
export const InParts = Type.Optional(
  Type.Boolean({ description: "True if the book takes partial cash-outs" }),
);
/** A bet or a multiple has these while a partial cash-out of it counts. */
export const partsSoldFields = {
  stakeLeft: Type.Optional(
    Type.With(Count, { description: "After partial cash-outs: the stake that follows the result" }),
  ),
  potentialPayoutLeft: Type.Optional(
    Type.With(Count, { description: "The part of `potentialPayout` that was agreed for `stakeLeft`" }),
  ),
  cashOuts: Type.Optional(
    Type.Array(closed({ at: Time, stake: Amount, price: Count }), {
      description: "The parts that were cashed out, oldest first. `payout` includes their prices",
    }),
  ),
};
/** The bettor saw this `price`. `accept` works as it does for odds. */
export const CashOutBody = closed({
  price: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
  accept: Type.Optional(AcceptPolicy),
  stake: PartToSell,
  wait: Type.Optional(
    Type.Boolean({ description: "Where bets wait, the cash-out waits too, instead of being refused" }),
  ),
});
export const PlacedByKey = Type.Optional(
  Type.String({ description: "The API key that placed it: its id in GET /api/auth/keys" }),
);
export const UnderReview = Type.Optional(
  Type.Literal(true, { description: "It is frozen, and stays as it is until an admin has released it" }),
);
const betAnswerFields = {
  id: Id,
  gameId: Id,
  outcome: OutcomeKey,
  stake: Amount,
  odds: Odds,
  potentialPayout: Type.With(Count, {
    description:
      "`stake` times `odds` at placement. It never changes, and a pool's payout ignores it and the odds",
  }),
  status: BetStatus,
  payout: orNull(Count),
  placedAt: Time,
  index: Index,
  grade: Type.Optional(Grade),
  deduction: Deduction,
  replaces: Type.Optional(Id),
  replacedBy: Type.Optional(Id),
  keyId: PlacedByKey,
  ...partsSoldFields,
  underReview: UnderReview,
  corrections: Type.Optional(
    Type.Array(closed({ at: Time, amount: Balance, reason: orNull(Type.String()) }), {
      description: "Each time that it was voided or settled again, with the change of the balance",
    }),
  ),
};
export const BetAnswer = closed(betAnswerFields);
export type BetAnswer = Type.Static<typeof BetAnswer>;
export const betDetailFields = {
  ...betAnswerFields,
  question: Type.String(),
  label: Type.String(),
  gameStatus: GameStatus,
  potentialReturn: Type.Optional(
    Type.With(Count, {
      description:
        "What an open bet in a pool, or with a deduction, pays now if it wins. Show it in place of `potentialPayout` and `potentialPayoutLeft`",
    }),
  ),
  dividend: Type.Optional(
    Type.Number({
      minimum: 1,
      description: "The odds that an open bet's pool pays now. They are an estimate until betting closes",
    }),
  ),
};
export const BetDetailAnswer = closed(betDetailFields);
export type BetDetailAnswer = Type.Static<typeof BetDetailAnswer>;
export const BetsPage = pageOf(BetDetailAnswer);

const BetGame = closed({ id: Id, version: Count, outcomes: Type.Array(OutcomeAnswer) });
export type BetGameAnswer = Type.Static<typeof BetGame>;
export const PlacedAnswer = closed({ bet: BetAnswer, balance: Balance, seq: Count, game: BetGame });
export type PlacedAnswer = Type.Static<typeof PlacedAnswer>;
/** A bet in play that the book decides at `decideAt`. */
export const WaitingAnswer = closed({
  waiting: closed({ decideAt: Time, gameId: Id, outcome: OutcomeKey, stake: Amount, odds: Odds }),
});
export type WaitingAnswer = Type.Static<typeof WaitingAnswer>;

/** A sale in play that the book decides at `decideAt`. */
export const WaitingSaleAnswer = closed({
  waiting: closed({ ...WaitingAnswer.properties.waiting.properties, betId: Id, price: Count }),
});

/** A multiple has `legs`, and the game and outcome of its first pick. */
export const RefusedBetsAnswer = pageOf(
  closed({
    at: Time,
    gameId: Id,
    outcome: OutcomeKey,
    stake: Count,
    odds: Type.Number(),
    code: Type.String(),
    question: Type.String(),
    label: Type.String(),
    legs: Type.Optional(Count),
  }),
);

/** The price holds until the game's `version` changes. */
export const CashOutQuoteAnswer = closed({
  price: Count,
  version: Count,
  delayMs: Type.Optional(Count),
  inParts: InParts,
});

/** What the owner of an open bet is offered now, or the code of the refusal. */
export const CashOutNow = Type.Optional(closed({ price: orNull(Count), code: Type.Optional(Type.String()) }));
