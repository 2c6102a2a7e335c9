// What clients may send over REST. Fields that are not named here are refused, not ignored.
import { Type } from "typebox";
import {
  AcceptPolicy,
  Amount,
  AmountOrZero,
  BetStatus,
  Category,
  closed,
  flag,
  GameStatus,
  Grade,
  Id,
  Index,
  Line,
  MarketType,
  Name,
  NodeId,
  Odds,
  OddsOrNull,
  PreviewHash,
  PublicReason,
  Strategy,
  Text,
  Time,
} from "./scalars.ts";

export const Consistency = Type.Optional(
  Type.Enum(["linearizable"], { description: "A ReadIndex read instead of one from the local replica" }),
);
export const paging = {
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 200, default: 50 })),
  cursor: Type.Optional(
    Type.String({ pattern: "^[1-9][0-9]{0,14}$", description: "the nextCursor of the previous page" }),
  ),
};

export const ReadQuery = closed({ consistency: Consistency });
export const LimitsQuery = closed({
  remaining: Type.Optional(
    Type.Enum(["true", "false"], { description: "true: also what is left for a bet" }),
  ),
  consistency: Consistency,
});
export const PageQuery = closed({ ...paging, consistency: Consistency });
const To = Type.Optional(Type.With(Time, { description: "Only what is older than this time" }));
export const TransactionsQuery = closed({ to: To, ...paging, consistency: Consistency });
export const GamesQuery = closed({
  status: Type.Optional(GameStatus),
  category: Type.Optional(Category),
  q: Type.Optional(Text),
  standalone: flag("only games without a fixture"),
  ...paging,
  consistency: Consistency,
});
export const BetsQuery = closed({
  gameId: Type.Optional(Id),
  status: Type.Optional(BetStatus),
  to: To,
  ...paging,
  consistency: Consistency,
});
export const OddsHistoryQuery = closed({ since: Type.Optional(Index), consistency: Consistency });
/** Sizes of the history. Defaults: 1, and the size of the newest checkpoint. */
export const ConsistencyQuery = closed({
  from: Type.Optional(Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER, default: 1 })),
  to: Type.Optional(Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })),
  consistency: Consistency,
});
export const NoQuery = closed({});
export const IdParams = closed({ id: Id });

export const AmountBody = closed({ amount: Amount });

/** A bet as asked for; the WebSocket's `placeBet` has the same fields. */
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

/** Bounds of the pricing formulas: virtual and real stakes of a game together stay below 9e11. */
export const VIRTUAL_STAKES_MAX = 900_000_000_000;

/** One price per outcome; null where the outcome is not offered. */
export const Prices = Type.Array(OddsOrNull, { minItems: 2, maxItems: 32 });
/** The part of a game's pricing for which the book's rules have defaults. */
export const defaultPricingFields = {
  strategy: Type.Optional(Strategy),
  virtualStake: Type.Optional(Amount),
  commissionBp: Type.Optional(Type.Integer({ minimum: 0, maximum: 9_999 })),
  margin: Type.Optional(AmountOrZero),
  marginMax: Type.Optional(
    Type.With(AmountOrZero, { description: "How far the margin of a quoted game may grow" }),
  ),
  tick: Type.Optional(Type.Integer({ minimum: 1, maximum: 10_000 })),
  stakeMin: Type.Optional(Amount),
};
export const Pricing = closed({
  ...defaultPricingFields,
  odds: Type.Optional(Prices),
  pushBp: Type.Optional(Type.Integer({ minimum: 0, maximum: 9_999 })),
  /** cpmm and lmsr price by ratios of chances: each must be 1 at least. */
  prior: Type.Optional(
    Type.Array(Type.Integer({ minimum: 0, maximum: 10_000 }), { minItems: 2, maxItems: 32 }),
  ),
});
export type PricingRequest = Type.Static<typeof Pricing>;
const Draw = closed({
  commitments: Type.Array(
    Type.String({ pattern: "^[0-9a-f]{64}$", description: "the SHA-256 of a seed, as 64 of 0-9 a-f" }),
    {
      minItems: 2,
      maxItems: 4,
    },
  ),
  revealBy: Time,
});
export const GameBody = closed({
  question: Text,
  category: Category,
  outcomes: Type.Array(Text, { minItems: 2, maxItems: 32 }),
  startsAt: Type.Optional(Time),
  closesAt: Type.Optional(
    Type.Union([Time, Type.Null()], { description: "Default: startsAt. Null keeps the game open" }),
  ),
  type: Type.Optional(MarketType),
  line: Type.Optional(Line),
  pricing: Type.Optional(Pricing),
  draw: Type.Optional(Draw),
});
export type GameRequest = Type.Static<typeof GameBody>;

/** The body itself may be left out. */
export const ReasonBody = closed({ reason: Type.Optional(Text) });
export const VoidGameBody = closed({ ...ReasonBody.properties, publicReason: PublicReason });

/** Exactly one of the four; see commands/verdict.ts. */
const verdictFields = {
  winner: Type.Optional(Name),
  winners: Type.Optional(
    Type.Array(Name, {
      minItems: 2,
      maxItems: 32,
      description: "The outcomes that take the places. More winners than places are a dead heat",
    }),
  ),
  push: Type.Optional(Type.Literal(true, { description: "Nothing was decided: all stakes go back" })),
  grades: Type.Optional(Type.Array(Grade, { minItems: 2, maxItems: 32, description: "One per outcome" })),
};
export const VerdictBody = closed(verdictFields, { description: "One of winner, winners, push and grades" });
export type VerdictRequest = Type.Static<typeof VerdictBody>;
export const SettleBody = closed({ ...verdictFields, previewHash: Type.Optional(PreviewHash) });
const Voided = Type.Optional(Type.Boolean({ description: "Settles a void game after all" }));
export const ResettlePreviewBody = closed({ ...verdictFields, voided: Voided });
export const ResettleBody = closed({
  ...verdictFields,
  reason: Text,
  publicReason: PublicReason,
  voided: Voided,
  previewHash: Type.Optional(PreviewHash),
});
export const VoidBetBody = closed({
  publicReason: PublicReason,
  reason: Text,
  force: Type.Optional(Type.Boolean()),
  gameId: Type.Optional({ ...Id, description: "Where given, a bet of another game is not found" }),
  odds: Type.Optional(Odds),
});
export const WithdrawBody = closed({
  publicReason: PublicReason,
  outcome: Name,
  reason: Text,
  force: Type.Optional(Type.Boolean()),
  deduction: Type.Optional(
    Type.Union([Type.Integer({ minimum: 0, maximum: 90 }), Type.Literal("rule4")], {
      description: "Percent taken off the winnings of earlier bets: a multiple of 5 up to 90",
    }),
  ),
});
/** The price that the bettor saw; `accept` as with odds. */
export const CashOutBody = closed({
  price: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
  accept: Type.Optional(AcceptPolicy),
  wait: Type.Optional(
    Type.Boolean({ description: "Where bets wait, the sale waits too, instead of being refused" }),
  ),
});
export const RevealBody = closed({
  seed: Type.String({ pattern: "^[0-9a-f]{64}$", description: "64 of 0-9 a-f" }),
});
export const ForgetBody = closed({ before: Time, reason: Text });
export const BankrollBody = closed({ amount: Amount, reason: Text });

/** Has no fields, and may be left out. */
export const EmptyBody = closed({});
export const MemberParams = closed({ id: NodeId });
/** `address` is host:port of the node's Raft transport. */
export const LearnerBody = closed({
  nodeId: NodeId,
  address: Type.String({ pattern: "^[A-Za-z0-9.:\\[\\]-]{1,253}:[0-9]{1,5}$", description: "host:port" }),
});
export const LeaderBody = closed({ nodeId: NodeId });
export const VersionBody = closed({ version: Type.Integer({ minimum: 1, maximum: 999_999_999 }) });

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
