// The plain values that commands carry and the book stores.

import type { MinorUnits, UnixMillis, UserId } from "./units.ts";

/** What every command carries. */
export interface Envelope {
  /** Who asks: the user whose account moves, the admin who decides, or `SYSTEM`. */
  readonly actor: UserId;
  /** Idempotency key, 1–64 characters, private to the actor. A repeat gives the first outcome again. */
  readonly key?: string;
}

/** What every correction may carry. */
export interface Explained {
  /** The customers whose bets it changes see this text. They never see `reason`. */
  readonly publicReason?: string;
}

/** Whether a game is of the real world, or drawn. */
export type Category = "real" | "virtual";

/**
 * Which current odds the bettor takes: `exact` those sent and no others, `better` also higher ones,
 * `any` all, or all that are no lower than `minOdds`.
 */
export type AcceptPolicy = "exact" | "better" | "any";

/** How a game's odds follow its stakes, and what the house risks on it. */
export interface Pricing {
  readonly strategy: PricingStrategyName;
  /** Stake that each outcome seems to hold at the start (V). Minor units; times outcomes, at most 9e11. */
  readonly virtualStake: MinorUnits;
  /** The house's cut of the odds in basis points, 0 … 9_999. */
  readonly commissionBp: number;
  /** The most that the house loses on this game whatever happens (M), escrowed at creation. May be 0. */
  readonly margin: MinorUnits;
  /** How far a quoted game's `margin` may grow when bets need more. Without it the margin never grows. */
  readonly marginMax?: MinorUnits;
  /** Odds are multiples of this many ten-thousandths: 100 shows two decimals. Divides 10_000. */
  readonly tick: number;
  /** Opening chances in basis points, one for each outcome, summing to 10_000. Without it all are alike. */
  readonly prior?: readonly number[];
  /** The current odds of a `quoted` game, 0 if not offered. Such a game has 0 as virtual stake and commission. */
  readonly odds?: readonly number[];
  /** The chance that stakes go back, 0 … 9_999 basis points. It lowers what a cash-out gains before the start. */
  readonly pushBp?: number;
  /** The least stake of a bet. */
  readonly stakeMin?: MinorUnits;
}

/** The chances of a market's grades, in hundred-millionths. A half result counts half as returned, and half as decided. */
export interface MarketChances {
  /** The chance that stakes go back. It is the same for all outcomes. */
  readonly returned: number;
  /** The chance that each outcome wins, if stakes do not go back. */
  readonly wins: readonly number[];
}

/** The pricing strategies that a game can have. */
export type PricingStrategyName = "ratio/pre" | "ratio/post" | "cpmm" | "lmsr" | "tote" | "quoted";

/** Amounts a day (24 h), a week (7 days) and a month (30 days) of log time, each window rolling. */
export interface LimitWindows {
  readonly day?: MinorUnits;
  readonly week?: MinorUnits;
  readonly month?: MinorUnits;
}

/** A user's own limits. What is absent is unlimited. */
export interface Limits {
  /** Deposits, gross. */
  readonly deposit: LimitWindows;
  /** Stakes. */
  readonly stake: LimitWindows;
  /** Stakes less payouts and refunds. An open bet counts as lost until it is settled. */
  readonly loss: LimitWindows;
  /** Until this time the user can neither bet nor deposit. */
  readonly excludedUntil?: UnixMillis;
}

/** Who takes part in a draw, and until when each must have shown its seed. */
export interface Draw {
  /**
   * SHA-256 of each party's seed of 32 bytes, 64 lower-case hexadecimal digits: the house's, and those of one to three
   * others. As long as one party keeps its seed to itself until betting has ended, nobody can know or steer the result.
   * No earlier draw of the book may have one of them.
   */
  readonly commitments: readonly string[];
  /** A seed not revealed by then voids the game. After `closesAt`. */
  readonly revealBy: UnixMillis;
}

/**
 * The result of a game: one `winner`, several `winners`, a `push` that returns all stakes, or one grade for each
 * outcome. More winners than places are a dead heat. A question that is no pool also takes `shares`, from version 9 on:
 * a whole number up to 10 000 for each outcome, whose bets get that part of the sum of these numbers.
 */
export type Verdict =
  | OnlyVerdict<{ readonly winner: string }>
  | OnlyVerdict<{ readonly winners: readonly string[] }>
  | OnlyVerdict<{ readonly push: true }>
  | OnlyVerdict<{ readonly grades: readonly string[] }>
  | OnlyVerdict<{ readonly shares: readonly number[] }>;

type OnlyVerdict<Own> = Own & {
  readonly [Other in Exclude<"winner" | "winners" | "push" | "grades" | "shares", keyof Own>]?: never;
};
