// What a game node answers, over REST and inside WebSocket messages.
import { Type } from "typebox";
import { COMMIT_BUCKETS } from "../commit-times.ts";
import { MultiplesTotals } from "../features/multiples/schemas.ts";
import {
  Amount,
  Balance,
  BetStatus,
  Category,
  closed,
  Count,
  GameStatus,
  Grade,
  Id,
  Index,
  Line,
  MarketType,
  Odds,
  OddsOrNull,
  OutcomeKey as Key,
  pageOf,
  Period,
  PricedBy,
  Strategy,
  Time,
  UserId,
} from "./scalars.ts";
import { customerTermFields } from "./market-requests.ts";
import { limitFields } from "./requests.ts";

const Deduction = Type.Optional(
  Type.Integer({ minimum: 0, maximum: 90, description: "Percent off the winnings" }),
);

/** `odds` is null where the outcome is not offered; `cap` is the largest stake that would be taken now. */
export const OutcomeAnswer = closed({
  key: Key,
  label: Type.String(),
  odds: OddsOrNull,
  cap: Count,
  staked: Count,
  withdrawn: Type.Optional(Type.Literal(true, { description: "It cannot win any more" })),
  deduction: Deduction,
  decided: Type.Optional(
    Type.Literal(true, { description: "By the score, it can no longer lose or no longer win" }),
  ),
});
/** The result of a settled game: `winners` if several won, `push` if all stakes went back. */
const resultFields = {
  winner: Type.Optional(Key),
  winners: Type.Optional(Type.Array(Key)),
  push: Type.Optional(Type.Literal(true)),
  grades: Type.Optional(Type.Array(Grade)),
};
export const GameAnswer = closed({
  id: Id,
  question: Type.String(),
  category: Category,
  status: GameStatus,
  outcomes: Type.Array(OutcomeAnswer),
  version: Count,
  totalStaked: Count,
  startsAt: Type.Optional(Time),
  closesAt: Type.Optional(Time),
  reason: Type.Optional(Type.String({ description: "The reason of a suspension, if one was given" })),
  ...resultFields,
  createdAt: Time,
  closedAt: Type.Optional(Time),
  settledAt: Type.Optional(Time),
  strategy: Type.Optional(Strategy),
  stakeMin: Type.Optional(Amount),
  fixtureId: Type.Optional(Id),
  type: Type.Optional(MarketType),
  line: Type.Optional(Line),
  period: Type.Optional(Period),
  places: Type.Optional(Count),
  warnings: Type.Optional(Type.Array(Type.String(), { description: "Only in the answer to new prices" })),
  priceVersion: Type.Optional(Count),
  pricesValidUntil: Type.Optional(Time),
  pricedBy: Type.Optional(PricedBy),
  pricesOutOfDate: Type.Optional(
    Type.Literal(true, { description: "It waits for new prices, as after a goal" }),
  ),
});
export type GameAnswer = Type.Static<typeof GameAnswer>;
export type OutcomeAnswer = Type.Static<typeof OutcomeAnswer>;
export const GamesPage = pageOf(GameAnswer);

export const OddsHistoryAnswer = closed({
  items: Type.Array(closed({ index: Index, at: Time, odds: Type.Array(OddsOrNull) })),
});

const betFields = {
  id: Id,
  gameId: Id,
  outcome: Key,
  stake: Amount,
  odds: Odds,
  potentialPayout: Count,
  status: BetStatus,
  payout: Type.Union([Count, Type.Null()]),
  placedAt: Time,
  index: Index,
  grade: Type.Optional(Grade),
  deduction: Deduction,
  replaces: Type.Optional(Id),
  replacedBy: Type.Optional(Id),
  corrections: Type.Optional(
    Type.Array(closed({ at: Time, amount: Balance, reason: Type.Union([Type.String(), Type.Null()]) }), {
      description: "Each time that it was voided or settled again, with the change of the balance",
    }),
  ),
};
export const BetAnswer = closed(betFields);
export type BetAnswer = Type.Static<typeof BetAnswer>;
const betDetailFields = {
  ...betFields,
  question: Type.String(),
  label: Type.String(),
  gameStatus: GameStatus,
};
export const BetDetailAnswer = closed(betDetailFields);
export type BetDetailAnswer = Type.Static<typeof BetDetailAnswer>;
export const BetsPage = pageOf(BetDetailAnswer);
/** A bet as admins see it. */
export const CustomerBetAnswer = closed({ ...betDetailFields, userId: UserId });
export const CustomerBetsPage = pageOf(CustomerBetAnswer);

/** The game that a bet is on. */
const BetGame = closed({ id: Id, version: Count, outcomes: Type.Array(OutcomeAnswer) });
export type BetGameAnswer = Type.Static<typeof BetGame>;
export const PlacedAnswer = closed({ bet: BetAnswer, balance: Balance, seq: Count, game: BetGame });
export type PlacedAnswer = Type.Static<typeof PlacedAnswer>;
/** A bet in play that the book decides at `decideAt`. */
export const WaitingAnswer = closed({
  waiting: closed({ decideAt: Time, gameId: Id, outcome: Key, stake: Amount, odds: Odds }),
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
    outcome: Key,
    stake: Count,
    odds: Type.Number(),
    code: Type.String(),
    question: Type.String(),
    label: Type.String(),
    legs: Type.Optional(Count),
  }),
);

/** What a correction would take from the bets that it pays less, and from how many customers. */
export const takenBackFields = { takenBack: Type.Optional(Count), takenFrom: Type.Optional(Count) };

/** `version` of the game: the price holds until it changes. */
export const CashOutQuoteAnswer = closed({ price: Count, version: Count, delayMs: Type.Optional(Count) });

export const BalanceAnswer = closed({
  userId: UserId,
  balance: Balance,
  withdrawable: Type.Optional(Count),
  openStake: Count,
  seq: Count,
});
export const BookedAnswer = closed({ balance: Balance, seq: Count, index: Index });

export const TransactionsPage = pageOf(
  closed({
    seq: Count,
    index: Index,
    at: Time,
    cause: Type.Enum(["welcome", "deposit", "withdrawal", "stake", "payout", "refund", "adjustment"]),
    amount: Balance,
    balance: Balance,
    gameId: Type.Optional(Id),
    betId: Type.Optional(Id),
    paymentId: Type.Optional(Id),
    allowance: Type.Optional(Type.Literal(true)),
    multipleId: Type.Optional(Id),
  }),
);

export const CustomerTermsAnswer = closed(customerTermFields);
export const LimitsAnswer = closed({
  ...limitFields,
  pending: Type.Optional(closed({ ...limitFields, at: Time })),
  terms: Type.Optional(CustomerTermsAnswer),
  remaining: Type.Optional(
    closed({
      amount: Count,
      limit: Type.Enum(["stake", "loss"]),
      window: Type.Enum(["day", "week", "month"]),
    }),
  ),
});
export type LimitsAnswer = Type.Static<typeof LimitsAnswer>;

const settlement = { winners: Count, paid: Count, bookResult: Balance };
export const SettlePreviewAnswer = closed({
  ...settlement,
  accounts: Count,
  ...takenBackFields,
  grades: Type.Optional(Type.Array(Grade)),
  previewHash: Type.String(),
});
export const SettledAnswer = closed({ game: GameAnswer, ...settlement });

const Hex32 = Type.String({ pattern: "^[0-9a-f]{64}$" });
/** All that it takes to repeat the draw; `closing` is the history when betting ended. */
export const DrawAnswer = closed({
  gameId: Id,
  commitments: Type.Array(Hex32),
  revealBy: Time,
  seeds: Type.Array(Type.Union([Hex32, Type.Null()])),
  weights: Type.Array(Count),
  closing: Type.Union([closed({ size: Count, root: Hex32 }), Type.Null()]),
  winner: Type.Optional(Key),
});
export type DrawAnswer = Type.Static<typeof DrawAnswer>;

export const BookAnswer = closed({
  index: Index,
  house: Balance,
  escrow: Balance,
  balances: Balance,
  openingBankroll: Count,
  deposits: Count,
  withdrawals: Count,
  exposure: Count,
  openGames: Count,
  debts: Type.Optional(Count),
  customerFunds: Type.Optional(Count),
  held: Type.Optional(Count),
  requested: Type.Optional(Count),
  chargebacks: Type.Optional(Count),
  multiples: Type.Optional(MultiplesTotals),
});

export const StatementPage = pageOf(
  closed({
    index: Index,
    at: Time,
    cause: Type.Enum(["bankroll", "welcome", "margin", "result", "adjustment", "multiples"]),
    amount: Balance,
    house: Balance,
    gameId: Type.Optional(Id),
    fixtureId: Type.Optional(Id),
    userId: Type.Optional(UserId),
  }),
);

export const ExposureAnswer = closed({
  margin: Count,
  marginMax: Type.Optional(Count),
  worstCase: Count,
  outcomes: Type.Array(
    closed({ key: Key, staked: Count, liability: Count, result: Balance, load: Type.Optional(Count) }),
  ),
  warnings: Type.Array(Type.String()),
  arbitrage: Type.Optional(
    closed(
      {
        marginMax: Count,
        example: Type.Optional(
          closed({
            bets: Type.Array(closed({ outcome: Key, times: Count, staked: Amount, payout: Amount })),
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

/** The pricing that the game was opened with. */
export const TermsAnswer = closed({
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

export type ExposureAnswer = Type.Static<typeof ExposureAnswer>;

const Base64 = Type.String({ pattern: "^[A-Za-z0-9+/]*={0,2}$" });
export const ReceiptKeyAnswer = closed({
  key: Type.String({
    description: "<name>+<key id>+<base64 of 1 and the Ed25519 key>, as in C2SP signed-note",
  }),
});
export const CheckpointAnswer = closed({
  size: Count,
  root: Base64,
  note: Type.String({
    description: "A C2SP tlog-checkpoint: origin, size, root, and the signature over them",
  }),
});
export const ConsistencyAnswer = closed({ from: Count, to: Count, path: Type.Array(Base64) });
/** `leaf` has the bet as it was accepted, `path` leads from it to the checkpoint's root (RFC 6962 §2.1.1). */
export const ReceiptAnswer = closed({
  leaf: Base64,
  leafIndex: Count,
  path: Type.Array(Base64),
  checkpoint: Type.String(),
});

const Facts = Type.Record(Type.String(), Type.Unknown());
export const AuditPage = pageOf(
  closed({
    index: Index,
    at: Time,
    actor: Type.String(),
    action: Type.String(),
    gameId: Type.Optional(Id),
    fixtureId: Type.Optional(Id),
    userId: Type.Optional(UserId),
    reason: Type.Optional(Type.String()),
    before: Type.Optional(Facts),
    after: Type.Optional(Facts),
  }),
);

const orNull = <Schema extends Type.TSchema>(schema: Schema) => Type.Union([schema, Type.Null()]);
const Digest = closed({ index: Index, value: Type.String() });
/** A member as the answering node sees it. Unknown values are null. */
const BackupAnswer = closed(
  { ageMs: closed({ book: Count, accounts: Count, archive: Count }), failing: Type.Boolean() },
  { description: "On a leader with a continuous backup: how long ago each part was last complete there" },
);
export type BackupAnswer = Type.Static<typeof BackupAnswer>;
export const NodeAnswer = closed({
  nodeId: Type.String(),
  role: Type.Enum(["leader", "follower", "candidate", "learner", "unknown"]),
  reachable: Type.Boolean(),
  lastIndex: orNull(Index),
  commitIndex: orNull(Index),
  appliedIndex: orNull(Index),
  lagMs: orNull(Type.Number({ minimum: 0 })),
  digest: orNull(Digest),
  release: Type.Optional(Type.String({ description: "Of the node's program" })),
  bookVersionMax: Type.Optional(
    Type.Integer({ description: "The newest version of the book that it can run" }),
  ),
  filesMissing: Type.Optional(Type.Integer({ description: "How many of the archive's files it lacks" })),
  backup: Type.Optional(BackupAnswer),
});
export type NodeAnswer = Type.Static<typeof NodeAnswer>;
export const ClusterAnswer = closed({
  nodeId: Type.String(),
  leader: orNull(Type.String()),
  term: Count,
  bookVersion: Type.Optional(Count),
  nodes: Type.Array(NodeAnswer),
});
export type ClusterAnswer = Type.Static<typeof ClusterAnswer>;
/** A node's report to the others. Commit times are counts, so they can be added. */
export const FiguresReport = closed({
  nodeId: Type.String(),
  version: Type.String(),
  snapshotIndex: Count,
  queue: Count,
  sockets: Count,
  commits: Type.Array(
    Type.Tuple([Type.Integer({ minimum: 0, maximum: COMMIT_BUCKETS - 1 }), Type.Integer({ minimum: 1 })]),
    { maxItems: COMMIT_BUCKETS },
  ),
});
export type FiguresReport = Type.Static<typeof FiguresReport>;
const CommitMs = orNull(
  closed(
    { count: Count, p50: Type.Number({ minimum: 0 }), p99: Type.Number({ minimum: 0 }) },
    { description: "How long commands of the last second waited for their commit, in ms" },
  ),
);
/** Values are null until the node has reported. */
const NodeFigures = closed({
  nodeId: Type.String(),
  version: orNull(Type.String()),
  snapshotIndex: orNull(Count),
  queue: orNull(Count),
  sockets: orNull(Count),
  heardAgoMs: orNull(Count),
  commitMs: CommitMs,
});
export type NodeFiguresAnswer = Type.Static<typeof NodeFigures>;
export const ClusterFiguresAnswer = closed({ commitMs: CommitMs, nodes: Type.Array(NodeFigures) });
export type ClusterFiguresAnswer = Type.Static<typeof ClusterFiguresAnswer>;
/** The node that took the snapshot, and the last index in it. */
export const SnapshotAnswer = closed({ nodeId: Type.String(), index: Index });

/** The archive as one node sees it. `segments` lacks the first `forgotten` ones. */
export const ArchiveAnswer = closed({
  nodeId: Type.String(),
  forgotten: Count,
  segments: Type.Array(
    closed({
      number: Id,
      hash: Type.String(),
      until: Time,
      bets: Count,
      here: Type.Boolean({ description: "Whether this node has a sound file of it" }),
    }),
  ),
});
export type ArchiveAnswer = Type.Static<typeof ArchiveAnswer>;
