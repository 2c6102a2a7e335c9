// Multiples as the book shows them.

import type { SlipLeg } from "../../kernel/base/refusal-details.ts";
import type {
  GameId,
  LogIndex,
  MinorUnits,
  Odds,
  OutcomeKey,
  UnixMillis,
  UserId,
} from "../../kernel/base/units.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { BetStatus, PartsSold } from "../../kernel/views.ts";
import type { MultipleCorrection } from "./multiple-record.ts";

/** What a pick or a place is about, and how it ended. */
export interface PickFacts {
  readonly gameId: GameId;
  readonly question: string;
  readonly label: string;
  readonly grade?: Grade;
  /** Late withdrawals took this percentage off the winnings. */
  readonly deduction?: number;
}

/** A leg with its agreed odds. */
export interface LegView {
  readonly picks: readonly (PickFacts & { readonly outcome: OutcomeKey })[];
  readonly odds: Odds;
  readonly place?: PickFacts & { readonly odds: Odds };
}

/** An accumulator, a system, an each-way bet or a builder. */
export interface MultipleView extends PartsSold {
  readonly id: number;
  readonly userId: UserId;
  /** Each line has this stake. */
  readonly stake: MinorUnits;
  readonly folds: readonly number[];
  readonly lines: number;
  readonly cost: MinorUnits;
  readonly potentialPayout: MinorUnits;
  readonly placedAt: UnixMillis;
  readonly index: LogIndex;
  readonly status: BetStatus;
  /** This and `settledAt` are null while the multiple is open. */
  readonly payout: MinorUnits | null;
  readonly settledAt: UnixMillis | null;
  readonly legs: readonly LegView[];
  /** The id of the program's key that placed it. */
  readonly keyId?: number;
  readonly corrections?: readonly MultipleCorrection[];
  /** It is frozen, or one of its markets is, so it stays as it is until an admin has released that. */
  readonly underReview?: true;
}

/** What the book offers for a slip. */
export interface MultiplePreview {
  readonly legs: readonly SlipLeg[];
  readonly lines: number;
  /** Each line may have this stake at most. */
  readonly cap: MinorUnits;
  /** Only a slip with a stake gets `cost` and `potentialPayout`. */
  readonly cost?: MinorUnits;
  /** This is null if it would be above the largest amount. */
  readonly potentialPayout?: MinorUnits | null;
}

/** The money of multiples. The fund is what the house moved in, plus `staked`, less `paid`. */
export interface MultiplesTotalsView {
  readonly fund: MinorUnits;
  /** The open multiples can pay this much at most. */
  readonly reserved: MinorUnits;
  readonly free: MinorUnits;
  /** This many multiples are open. */
  readonly open: number;
  readonly staked: MinorUnits;
  readonly paid: MinorUnits;
  /** This many games have a new result that has not reached all their multiples yet. */
  readonly pending: number;
}

/** These results and customers tie up most of the fund. The largest come first. */
export interface MultiplesExposureView {
  /** The open multiples have cost this much. The house wins at least `worst` on them: that less the fund's reserve. */
  readonly staked: MinorUnits;
  readonly worst: MinorUnits;
  /** Each game is listed with the result that it reserves for. `outcome` and `label` are null for a void. */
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
