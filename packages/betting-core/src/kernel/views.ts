// What queries answer: plain readonly data, made when asked for, never aliasing the book's own state.

import type {
  BetId,
  GameId,
  LogIndex,
  MinorUnits,
  Odds,
  OutcomeKey,
  Sequence,
  UnixMillis,
  UserId,
} from "./base/units.ts";
import type { Category, Limits, Pricing } from "./base/values.ts";
import type { MarketType, Period } from "./games/market-kind.ts";
import type { Grade } from "./settlement/grade.ts";
import type { StopCause } from "./games/stop-cause.ts";

/** Where a game is in its life; see docs/reference/betting-rules.md. */
export type GameStatus = "open" | "suspended" | "closed" | "settled" | "voided";
/** Where a bet is in its life; see docs/reference/betting-rules.md. */
export type BetStatus = "open" | "won" | "lost" | "void" | "cashedOut";
/** Why a ledger row was written. This is an open list: a release may add to it. */
export type TransactionCause =
  "welcome" | "deposit" | "withdrawal" | "stake" | "payout" | "refund" | "adjustment";

/** One outcome of a game, with its odds. */
export interface OutcomeView {
  readonly key: OutcomeKey;
  readonly label: string;
  /** The odds are null if the outcome is not offered. A game that is not open shows its last odds. */
  readonly odds: Odds | null;
  /** The book would take this stake at most now. It is 0 if the book takes none. */
  readonly cap: MinorUnits;
  /** This sum includes sold bets and their hedges. */
  readonly staked: MinorUnits;
  /** It cannot win any more, and bets on it are void. */
  readonly withdrawn?: true;
  /** Percent that its withdrawal took off the winnings of earlier bets; absent for 0. */
  readonly deduction?: number;
  /** The score says that it cannot lose any more, or cannot win. It has no odds then. */
  readonly decided?: true;
}

/** The result of a settled game. All fields are absent without a result. */
export interface ResultKeys {
  readonly winner?: OutcomeKey;
  /** Two or more outcomes that won, wholly or in part. */
  readonly winners?: readonly OutcomeKey[];
  /** Nothing was decided, and all stakes went back. */
  readonly push?: true;
  /** From version 2 on, a result also has one grade for each outcome. */
  readonly grades?: readonly Grade[];
}

/** A game, as bettors see it. */
export interface GameView extends ResultKeys {
  readonly id: GameId;
  /** Only a game without a fixture has a ref and a competition, and only if it was opened with them. */
  readonly ref?: string;
  readonly competition?: string;
  readonly question: string;
  readonly category: Category;
  readonly status: GameStatus;
  readonly outcomes: readonly OutcomeView[];
  /** The version starts at 1, and grows with each bet and each change of status, prices or times. */
  readonly version: number;
  readonly totalStaked: MinorUnits;
  readonly pricing: Pricing;
  /** It is a pool that pays each bet its exact share, rounded down. */
  readonly isExactPool?: true;
  readonly startsAt?: UnixMillis;
  readonly closesAt?: UnixMillis;
  /** The reason of a suspension, if one was given. */
  readonly reason?: string;
  /** The cause of the stop whose reason is shown; from version 10 on. */
  readonly stopCause?: StopCause;
  /** The house drew its result by chance. */
  readonly drawnByHouse?: true;
  readonly createdAt: UnixMillis;
  readonly closedAt?: UnixMillis;
  readonly settledAt?: UnixMillis;
  readonly fixtureId?: number;
  readonly type?: MarketType;
  /** The line is in quarters: -1 is -0.25. */
  readonly line?: number;
  readonly period?: Period;
  /** This many outcomes win. It is absent for 1. */
  readonly places?: number;
  /** A quoted game counts its changes of prices here, starting at 1. */
  readonly priceVersion?: number;
  readonly pricesValidUntil?: UnixMillis;
  /** Who sets the prices. Only a market whose fixture has a model has this field. */
  readonly pricedBy?: "model" | "hand";
  /** Its prices are from before a goal or a like event, so it waits for new ones. */
  readonly pricesOutOfDate?: true;
}

/** What a correction would take from the bets that it pays less. Other previews have neither field. */
export interface TakenBackView {
  readonly takenBack?: MinorUnits;
  /** How many customers these bets belong to. */
  readonly takenFrom?: number;
}

/** One time that a bet was voided or settled again. */
export interface CorrectionView {
  readonly at: UnixMillis;
  /** The change of the balance. */
  readonly amount: MinorUnits;
  /** The correction's `publicReason`. */
  readonly reason: string | null;
}

/** A part of a bet that its owner has sold. */
export interface CashOutView {
  readonly at: UnixMillis;
  /** It took this much of the stake. For a multiple, that is of each line. */
  readonly stake: MinorUnits;
  readonly price: MinorUnits;
}

/** A bet has these fields while a partial cash-out of it counts. Its `payout` then includes their prices. */
export interface PartsSold {
  /** This much of the stake follows the result. For a multiple, that is of each line. */
  readonly stakeLeft?: MinorUnits;
  /** The payout that was agreed for that stake. */
  readonly potentialPayoutLeft?: MinorUnits;
  /** Oldest first. */
  readonly cashOuts?: readonly CashOutView[];
}

/** A bet as accepted, or as it now is. */
export interface BetView extends PartsSold {
  readonly id: BetId;
  readonly userId: UserId;
  readonly gameId: GameId;
  readonly outcome: OutcomeKey;
  readonly stake: MinorUnits;
  readonly odds: Odds;
  /** This was agreed at acceptance: floor(stake × odds). A pool ignores it. `potentialReturnOf` says what the bet pays now. */
  readonly potentialPayout: MinorUnits;
  readonly status: BetStatus;
  /** The payout is null while the bet is open, the stake when void, 0 when lost, and the price when cashed out. */
  readonly payout: MinorUnits | null;
  readonly placedAt: UnixMillis;
  /** Log index of the entry that placed it. */
  readonly index: LogIndex;
  /** From version 2 on, a bet has a grade once it is won, lost or void. */
  readonly grade?: Grade;
  /** Percent that later withdrawals take off its winnings; absent for 0. */
  readonly deduction?: number;
  /** The bet that took its stake again at other odds. */
  readonly replacedBy?: BetId;
  readonly replaces?: BetId;
  /** The id of the program's key that placed it. */
  readonly keyId?: number;
  /** From version 3 on, a corrected bet lists its corrections, oldest first. */
  readonly corrections?: readonly CorrectionView[];
  /** Its market is frozen, so the bet stays as it is until an admin has released that. */
  readonly underReview?: true;
}

/** A bet with what a list of bets shows of its game. */
export interface BetDetailView extends BetView {
  readonly question: string;
  readonly label: string;
  readonly gameStatus: GameStatus;
}

/** One line of an account. */
export interface TransactionView {
  readonly seq: Sequence;
  readonly index: LogIndex;
  readonly at: UnixMillis;
  readonly cause: TransactionCause;
  /** The user gained this much. A loss is negative. */
  readonly amount: MinorUnits;
  /** The balance after this row. */
  readonly balance: MinorUnits;
  readonly gameId?: GameId;
  readonly betId?: BetId;
  /**
   * The payment that wrote this row, if any. A chargeback is a negative deposit, and a failed withdrawal a positive
   * one.
   */
  readonly paymentId?: number;
  /** The gift is an allowance, not that of a new account. */
  readonly allowance?: true;
  /** The adjustment is a credit that an admin has given, or its reversal if the amount is negative. */
  readonly credit?: true;
  /** Identifies that credit for `reverseCredit`; from version 8 on. */
  readonly creditId?: number;
  /** Why the credit was reversed. */
  readonly reason?: string;
  /** The gift, which may be negative, levels the balance for a new season or offsets a correction of an earlier one. */
  readonly season?: "start" | "offset";
  readonly multipleId?: number;
  /** The stake is the subsidy of a question that the user has funded, or the payout is what was left of it. */
  readonly subsidy?: true;
}

/** What is wrong with the pricing of a game. */
export type ExposureWarning = "arbitrage";

/** What the house stands to win or lose on a game. */
export interface ExposureView {
  readonly gameId: GameId;
  readonly margin: MinorUnits;
  /** How far the margin may grow; absent if it never does. */
  readonly marginMax?: MinorUnits;
  /** max(0, greatest liability − total staked). */
  readonly worstCase: MinorUnits;
  readonly totalStaked: MinorUnits;
  readonly outcomes: readonly {
    readonly key: OutcomeKey;
    readonly staked: MinorUnits;
    /** The sum of the payouts if this outcome wins. Those of sold bets count on every outcome. */
    readonly liability: MinorUnits;
    /** What the house gains if this outcome wins; never below −margin. */
    readonly result: MinorUnits;
    /** With `legs`: the least that it gains on those multiples then, which is if their other legs win. */
    readonly multiples?: MinorUnits;
  }[];
  /** This many open multiples have an open pick here. It is absent for none. The margin does not cover them. */
  readonly legs?: number;
  readonly warnings: readonly ExposureWarning[];
}

/** What settling paid, or would pay. */
export interface SettlementView {
  /** This many bets win. */
  readonly winners: number;
  /** All bets together get this much, stakes included. */
  readonly paid: MinorUnits;
  /** All stakes, less `paid` and earlier cash-outs. */
  readonly bookResult: MinorUnits;
}

/** Plain facts before and after an action, such as `{ status: "open" }`. */
export type AuditFacts = Readonly<Record<string, string | number | null | Limits>>;

/** One action, by whom and when. */
export interface AuditRow {
  readonly index: LogIndex;
  readonly at: UnixMillis;
  readonly actor: UserId;
  readonly action: string;
  readonly fixtureId?: number;
  readonly gameId?: GameId;
  readonly userId?: UserId;
  readonly reason?: string;
  readonly before?: AuditFacts;
  readonly after?: AuditFacts;
}

/** A movement of the house's own money. */
export interface HouseMovementView {
  readonly index: LogIndex;
  readonly at: UnixMillis;
  /**
   * `bankroll`: money was added. `welcome`: a gift. `margin`: to or from a game's escrow. `result`: the rest of a
   * settled game's escrow. `adjustment`: a correction or a write-off. `multiples`: to or from their fund.
   * `credit`: an admin has credited a customer.
   */
  readonly cause: "bankroll" | "welcome" | "margin" | "result" | "adjustment" | "multiples" | "credit";
  /** The house gained this much. A loss is negative. */
  readonly amount: MinorUnits;
  /** The house's money after this movement. */
  readonly house: MinorUnits;
  readonly fixtureId?: number;
  readonly gameId?: GameId;
  readonly userId?: UserId;
}

/** The odds of a game from one moment on. */
export interface OddsPoint {
  readonly index: LogIndex;
  readonly at: UnixMillis;
  /** Each outcome has its odds here, or null if it was not offered. */
  readonly odds: readonly (Odds | null)[];
}
