// Multiples as the book shows them.

import type { GameId, LogIndex, MinorUnits, Odds, OutcomeKey, UnixMillis, UserId } from "../../base/units.ts";
import type { Grade } from "../../markets/grade.ts";
import type { BetStatus } from "../../views.ts";
import type { MultipleCorrection } from "./multiple-record.ts";
import type { SlipLeg } from "./slip.ts";

/** What a pick or a place is about, and how it ended. */
export interface PickFacts {
  readonly gameId: GameId;
  readonly question: string;
  readonly label: string;
  readonly grade?: Grade;
  /** Percent that late withdrawals took off the winnings. */
  readonly deduction?: number;
}

/** A leg with its agreed odds. */
export interface LegView {
  readonly picks: readonly (PickFacts & { readonly outcome: OutcomeKey })[];
  readonly odds: Odds;
  readonly place?: PickFacts & { readonly odds: Odds };
}

/** An accumulator, a system, an each-way bet or a builder. */
export interface MultipleView {
  readonly id: number;
  readonly userId: UserId;
  /** For each line. */
  readonly stake: MinorUnits;
  readonly folds: readonly number[];
  readonly lines: number;
  readonly cost: MinorUnits;
  readonly potentialPayout: MinorUnits;
  readonly placedAt: UnixMillis;
  readonly index: LogIndex;
  readonly status: BetStatus;
  /** Null while it is open, like `settledAt`. */
  readonly payout: MinorUnits | null;
  readonly settledAt: UnixMillis | null;
  readonly legs: readonly LegView[];
  readonly corrections?: readonly MultipleCorrection[];
}

/** What the book offers for a slip. */
export interface MultiplePreview {
  readonly legs: readonly SlipLeg[];
  readonly lines: number;
  /** The largest stake for each line. */
  readonly cap: MinorUnits;
  /** Only for a slip with a stake, like `potentialPayout`. */
  readonly cost?: MinorUnits;
  /** Null above the largest amount. */
  readonly potentialPayout?: MinorUnits | null;
}

/** The money of multiples. fund = what was moved in + staked − paid. */
export interface MultiplesTotalsView {
  readonly fund: MinorUnits;
  /** The most that the open multiples can pay. */
  readonly reserved: MinorUnits;
  readonly free: MinorUnits;
  /** How many multiples are open. */
  readonly open: number;
  readonly staked: MinorUnits;
  readonly paid: MinorUnits;
  /** How many games wait for the visit of their multiples. */
  readonly pending: number;
}

/** What ties up most of the fund, largest first. */
export interface MultiplesExposureView {
  /** For each game the result that it reserves for; `outcome` and `label` are null for a void. */
  readonly results: readonly {
    readonly gameId: GameId;
    readonly question: string;
    readonly outcome: OutcomeKey | null;
    readonly label: string | null;
    readonly reserved: MinorUnits;
  }[];
  readonly customers: readonly {
    readonly userId: UserId;
    readonly open: number;
    readonly potentialPayout: MinorUnits;
  }[];
}
