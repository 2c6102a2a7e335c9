// What queries say about singles and multiples together.

import type { GameId, MinorUnits, OutcomeKey } from "../../kernel/base/units.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { ExposureWarning, SettlementView, TakenBackView } from "../../kernel/views.ts";

/** What a result would do to the multiples with a leg on it. The other amounts of a preview are those of singles. */
export interface MultiplesEffectView {
  /** This many get another status or payout. */
  readonly changed: number;
  /** This many are open afterwards, and wait for other results. */
  readonly open: number;
  /** Their owners get this much more than they have, and pay back `takenBack`. */
  readonly paid: MinorUnits;
  readonly takenBack: MinorUnits;
  /** The house's result on multiples changes by this much. */
  readonly bookResult: MinorUnits;
}

/** What the house stands to win or lose on a fixture. */
export interface FixtureExposureView {
  readonly markets: readonly {
    readonly gameId: GameId;
    /** How far its margin may grow; absent if it never does. */
    readonly marginMax?: MinorUnits;
    /** A market with open legs takes no more of them on an outcome whose `load` has reached this. */
    readonly loadMax?: MinorUnits;
    readonly outcomes: readonly {
      readonly key: OutcomeKey;
      readonly staked: MinorUnits;
      /** The result on singles, and that on multiples, as in `ExposureView`. */
      readonly result: MinorUnits;
      readonly multiples?: MinorUnits;
      readonly load?: number;
    }[];
  }[];
  /**
   * The least that the house wins, over all final scores from the live score, or 0–0, to 9–9. An open multiple counts
   * as if its other legs win.
   */
  readonly worst: { readonly score?: readonly [number, number]; readonly result: MinorUnits };
  /** With a live score: what the house wins if no other goal falls. A multiple counts if that ends it. */
  readonly ifScoreStays?: MinorUnits;
  /** This many open multiples have an open leg here, and cost `staked` together. It is absent for none. */
  readonly legs?: { readonly open: number; readonly staked: MinorUnits };
  /** With `legs`: the two figures without multiples. Only these add up over fixtures, which may share a multiple. */
  readonly singles?: { readonly worst: MinorUnits; readonly ifScoreStays?: MinorUnits };
  /** From version 3 on: `arbitrage` if its markets allow a sure win, alone or together. */
  readonly warnings?: readonly ExposureWarning[];
}

export interface SettlePreviewView extends SettlementView, TakenBackView {
  /** From version 2 on, the preview has one grade for each outcome. */
  readonly grades?: readonly Grade[];
  /** How many users are paid. */
  readonly accounts: number;
  /** This is absent if the result reaches no multiple. */
  readonly multiples?: MultiplesEffectView;
  /** The result reaches multiples, but the caller of `steps` had no time to have them counted. */
  readonly multiplesUncounted?: true;
  /** This hash stays the same until a bet joins or leaves the game. From version 4 on it also covers `multiples`. */
  readonly previewHash: string;
}
