// What the desk sees of its winners. None of it is personal data.

import type { GameId, MinorUnits, Odds, UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { CustomerTerms } from "../customers/terms.ts";

/** What a ranking goes by: the closing price, bets just before a price move or a goal, or profit. */
export type WinnersOrder = "closing" | "moves" | "goals" | "profit";

/** The betting of one person. A pick is a single, or a leg of a multiple. */
export interface WinnerView {
  /** The person's oldest account. */
  readonly userId: UserId;
  readonly linked: readonly UserId[];
  readonly picks: number;
  readonly matches: number;
  readonly staked: MinorUnits;
  /** What the bets that have ended paid beyond their stakes. */
  readonly profit: number;
  /** How far the odds were above the closing odds, weighted by stake. It is null while no pick has a closing price. */
  readonly edgeBp: number | null;
  /** How hard it is to explain that edge by luck, which seldom gives more than 4. */
  readonly score: number;
  /** In this many matches a pick came just before its price fell. */
  readonly beforeMove: number;
  /** In this many matches a pick came just before a goal or a red card. */
  readonly beforeGoal: number;
  /** Other people who often took the same price at the same time, and in how many matches. */
  readonly together: readonly { readonly userId: UserId; readonly matches: number }[];
  /** The terms that hold for the person's bets. */
  readonly terms: Omit<CustomerTerms, "verified">;
}

/** A pick, and what happened to its price. */
export interface JudgedPickView {
  readonly kind: "single" | "leg";
  /** The id of the single or the multiple. */
  readonly id: number;
  readonly gameId: GameId;
  readonly question: string;
  readonly label: string;
  readonly placedAt: UnixMillis;
  /** The legs of a multiple share its cost equally. */
  readonly stake: MinorUnits;
  readonly odds: Odds;
  /** The bet is in a pool, so its payout ignores `odds`. */
  readonly isPool?: true;
  readonly closingOdds: Odds | null;
  readonly beforeMove: boolean;
  readonly beforeGoal: boolean;
}

/** The bets that an answer covers. */
export interface WinnersPeriod {
  readonly from: UnixMillis;
  /** The period had too many picks, so `from` is later than was asked. */
  readonly shortened: boolean;
}
