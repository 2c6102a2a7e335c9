// The schemas of requests and answers about games, their prices and their results.
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import {
  Amount,
  AmountOrZero,
  Balance,
  Category,
  closed,
  Count,
  FieldErrors,
  flag,
  GameStatus,
  Grade,
  Id,
  Index,
  Line,
  MarketType,
  Name,
  OddsOrNull,
  OutcomeKey,
  pageOf,
  Period,
  PreviewHash,
  PricedBy,
  PublicReason,
  Strategy,
  Text,
  Time,
} from "../../contract/scalars.ts";
import { RemainingStops, StopCause } from "../stops/schemas.ts";

const Ref = Type.String({ pattern: "^[A-Za-z0-9._~:/-]{1,64}$" });

export const GamesQuery = closed({
  status: Type.Optional(GameStatus),
  category: Type.Optional(Category),
  q: Type.Optional(Text),
  standalone: flag("only games without a fixture"),
  ref: Type.Optional(Type.With(Ref, { description: "Only the game that was opened with it" })),
  competition: Type.Optional(
    Type.With(Text, { description: "Only its games, and the markets of its fixtures" }),
  ),
  ...paging,
  consistency: Consistency,
});
export const OddsHistoryQuery = closed({ since: Type.Optional(Index), consistency: Consistency });

/** The pricing formulas are exact only while a game's virtual and real stakes together stay below this. */
export const VIRTUAL_STAKES_MAX = 900_000_000_000;

/** Each outcome has one price, or null if it is not offered. */
export const Prices = Type.Array(OddsOrNull, { minItems: 2, maxItems: 32 });
/** The book's rules have defaults for this part of a game's pricing. */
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
  /** cpmm and lmsr price by ratios of chances, so under them each must be at least 1. */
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
/** Released programs read `category` from this type, so it stays required here. The route takes `OpenGameBody`. */
export const GameBody = closed({
  question: Text,
  category: Category,
  outcomes: Type.Array(Text, { minItems: 2, maxItems: 32 }),
  odds: Type.Optional(
    Type.Union([Type.Enum(["pool", "moving"]), Prices], {
      description: "A pool, odds that follow the stakes, or fixed odds for each outcome. Not with pricing",
    }),
  ),
  depth: Type.Optional(Type.Enum(["few", "room", "crowd"], { description: "Who will bet on moving odds" })),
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
export const OpenGameBody = closed({
  ...GameBody.properties,
  category: Type.Optional(Type.With(Category, { description: "Default: real" })),
  ref: Type.Optional(
    Type.With(Ref, {
      description:
        "Your own id: 1 to 64 of A-Z a-z 0-9 . _ ~ : / -. The same ref, question, outcomes and competition again get the first game",
    }),
  ),
  competition: Type.Optional(
    Type.With(Text, { description: "Lists and the leaderboard can be limited to the games with this name" }),
  ),
});
export type OpenGameRequest = Type.Static<typeof OpenGameBody>;

/** The body itself may be left out. */
export const ReasonBody = closed({ reason: Type.Optional(Text) });
export const VoidGameBody = closed({ ...ReasonBody.properties, publicReason: PublicReason });

/** A request must have exactly one of these four; verdict.ts checks that. */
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

export const ValidMs = Type.Optional(Type.Integer({ minimum: 1_000, maximum: 86_400_000 }));
export const ResumeBody = closed({
  reason: Type.Optional(Text),
  keepPrices: Type.Optional(Type.Boolean({ description: "Also opens with prices that are out of date" })),
  afterRestore: Type.Optional(
    Type.Literal(true, { description: "Ends only the stop that a restore has added" }),
  ),
});

export const PricesBody = closed({
  odds: Prices,
  validMs: ValidMs,
  ifPriceVersion: Type.Optional(Count),
});
const GamePrices = closed({ gameId: Id, ...PricesBody.properties });
export type GamePrices = Type.Static<typeof GamePrices>;
/** With more than 100 games, bets would wait behind one request. */
export const ManyPricesBody = closed({ prices: Type.Array(GamePrices, { minItems: 1, maxItems: 100 }) });
export const RescheduleBody = closed({
  ifUnchanged: IfUnchanged,
  startsAt: Type.Optional(Time),
  closesAt: Type.Optional(Time),
  reason: Text,
});

export const Deduction = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 90, description: "Percent off the winnings" }),
);

/** `odds` is null where the outcome is not offered; `cap` is the largest stake that would be taken now. */
export const OutcomeAnswer = closed({
  key: OutcomeKey,
  label: Type.String(),
  odds: OddsOrNull,
  cap: Count,
  staked: Count,
  withdrawn: Type.Optional(Type.Literal(true, { description: "It cannot win any more" })),
  deduction: Deduction,
  decided: Type.Optional(
    Type.Literal(true, { description: "The score has settled that it cannot lose, or that it cannot win" }),
  ),
});
export type OutcomeAnswer = Type.Static<typeof OutcomeAnswer>;
/** A settled game has these: `winners` if several won, and `push` if all stakes went back. */
export const resultFields = {
  winner: Type.Optional(OutcomeKey),
  winners: Type.Optional(Type.Array(OutcomeKey)),
  push: Type.Optional(Type.Literal(true)),
  grades: Type.Optional(Type.Array(Grade)),
};
export const GameAnswer = closed({
  id: Id,
  ref: Type.Optional(Type.String()),
  competition: Type.Optional(Type.String({ description: "A market has its fixture's instead" })),
  question: Type.String(),
  category: Category,
  status: GameStatus,
  outcomes: Type.Array(OutcomeAnswer),
  version: Count,
  totalStaked: Count,
  startsAt: Type.Optional(Time),
  closesAt: Type.Optional(Time),
  reason: Type.Optional(Type.String({ description: "The reason of a suspension, if one was given" })),
  stopCause: Type.Optional(StopCause),
  stops: RemainingStops,
  drawnByHouse: Type.Optional(Type.Boolean({ description: "The house drew the result by chance" })),
  ...resultFields,
  createdAt: Time,
  closedAt: Type.Optional(Time),
  settledAt: Type.Optional(Time),
  strategy: Type.Optional(Strategy),
  pool: Type.Optional(
    closed(
      { commissionBp: Count, tick: Count, isExact: Type.Optional(Type.Boolean()) },
      {
        description:
          "The terms of a pool, with `tick` in ten-thousandths. Its `odds` count a virtual stake, and only serve the odds lock. " +
          "It pays `totalStaked` less the commission, divided by the winner's `staked`, rounded down to the tick, and at least 1. " +
          "With `isExact`, only each payout is rounded down",
      },
    ),
  ),
  stakeMin: Type.Optional(Amount),
  fixtureId: Type.Optional(Id),
  type: Type.Optional(MarketType),
  line: Type.Optional(Line),
  period: Type.Optional(Period),
  places: Type.Optional(Count),
  warnings: Type.Optional(
    Type.Array(Type.String(), { description: "Only in the response to a new game or new prices" }),
  ),
  priceVersion: Type.Optional(Count),
  pricesValidUntil: Type.Optional(Time),
  pricedBy: Type.Optional(PricedBy),
  pricesOutOfDate: Type.Optional(
    Type.Literal(true, { description: "It waits for new prices, as after a goal" }),
  ),
});
export type GameAnswer = Type.Static<typeof GameAnswer>;
export const GamesPage = pageOf(GameAnswer);

export const OddsHistoryAnswer = closed({
  items: Type.Array(closed({ index: Index, at: Time, odds: Type.Array(OddsOrNull) })),
});

/** A correction would take `takenBack` from the bets that it pays less, which belong to `takenFrom` customers. */
export const takenBackFields = { takenBack: Type.Optional(Count), takenFrom: Type.Optional(Count) };

export const MultiplesUncounted = Type.Optional(
  Type.Literal(true, {
    description:
      "Only with `multiples=optional`: `multiples` is absent, because they are too many to count in five seconds",
  }),
);

export const MultiplesEffect = Type.Optional(
  closed(
    {
      changed: Type.With(Count, { description: "Accumulators that get another status or payout" }),
      open: Type.With(Count, { description: "Accumulators that still wait for other results" }),
      paid: Type.With(Count, { description: "What their owners get more" }),
      takenBack: Type.With(Count, { description: "What their owners pay back" }),
      bookResult: Type.With(Balance, { description: "The change of the house's result on accumulators" }),
    },
    {
      description: "What it does to the accumulators with a leg here. The other amounts are those of singles",
    },
  ),
);
export const LegsResult = Type.Optional(
  Type.With(Balance, { description: "The house's result on open accumulators, if their other legs win too" }),
);

const settlement = { winners: Count, paid: Count, bookResult: Balance };
export const SettlePreviewAnswer = closed({
  ...settlement,
  accounts: Count,
  ...takenBackFields,
  multiples: MultiplesEffect,
  multiplesUncounted: MultiplesUncounted,
  grades: Type.Optional(Type.Array(Grade)),
  previewHash: Type.String(),
});
export const SettledAnswer = closed({ game: GameAnswer, ...settlement });

export const ExposureAnswer = closed({
  margin: Count,
  marginMax: Type.Optional(Count),
  worstCase: Type.With(Count, { description: "Like each `result`, it counts only singles" }),
  outcomes: Type.Array(
    closed({
      key: OutcomeKey,
      staked: Count,
      liability: Count,
      result: Balance,
      load: Type.Optional(Count),
      multiples: LegsResult,
    }),
  ),
  legs: Type.Optional(Type.With(Count, { description: "Open accumulators with an open pick here" })),
  warnings: Type.Array(Type.String()),
  arbitrage: Type.Optional(
    closed(
      {
        marginMax: Count,
        example: Type.Optional(
          closed({
            bets: Type.Array(closed({ outcome: OutcomeKey, times: Count, staked: Amount, payout: Amount })),
            staked: Amount,
            profit: Amount,
          }),
        ),
      },
      {
        description:
          "Where bettors can win for sure: the widest margin known to be safe, and bets that win whatever happens",
      },
    ),
  ),
});

export type ExposureAnswer = Type.Static<typeof ExposureAnswer>;

/** The pricing that the game was opened with. */
export const PricingAnswer = closed({
  strategy: Strategy,
  virtualStake: Count,
  commissionBp: Count,
  margin: Count,
  marginMax: Type.Optional(Count),
  tick: Count,
  prior: Type.Optional(Type.Array(Count)),
  odds: Type.Optional(Type.Array(OddsOrNull)),
  pushBp: Type.Optional(Count),
  stakeMin: Type.Optional(Amount),
});

const Priced = closed({
  gameId: Id,
  result: Type.Enum(["changed", "same"], { description: "`changed` has raised `priceVersion` by one" }),
  warnings: Type.Optional(Type.Array(Type.String())),
});
const NotPriced = closed({
  gameId: Id,
  result: Type.Literal("refused"),
  code: Type.String(),
  detail: Type.String(),
  errors: FieldErrors,
  gameStatus: Type.Optional(GameStatus),
  priceVersion: Type.Optional(Count),
  tick: Type.Optional(Type.Number()),
});
export const ManyPricesAnswer = closed({ items: Type.Array(Type.Union([Priced, NotPriced])) });
export type PricesItem = Type.Static<typeof ManyPricesAnswer>["items"][number];

export const WithdrawalPreviewAnswer = closed({
  voided: Count,
  refunded: Count,
  deduction: Count,
  excess: Count,
  legs: Type.Optional(Type.With(Count, { description: "Legs of accumulators that it voids" })),
  betIds: Type.Array(Id, { description: "The oldest 1000" }),
  markets: Type.Array(
    closed({ gameId: Id, change: Type.Enum(["withdrawn", "voided"]), voided: Count, refunded: Count }),
  ),
});

export const StakeOddsQuery = closed({
  stake: Type.Optional(Type.With(Amount, { default: 1 })),
  consistency: Consistency,
});
export const StakeOddsAnswer = closed({ odds: Type.Array(OddsOrNull) });
