import { minorUnits, ODDS_SCALE, odds, payoutOf } from "@quorumbook/betting-core";
import type { Bet } from "@quorumbook/client";
import { oddsToUnits } from "../text/odds.ts";

/**
 * What a bet would pay if it won, by the book's own formula: to the minor unit what the servers will agree to.
 *
 * @param stake minor units, as `parseMoney` gives them
 * @param decimalOdds as the interface has them
 */
export function potentialReturn(stake: number, decimalOdds: number): number {
  return payoutOf(minorUnits(stake), odds(oddsToUnits(decimalOdds)));
}

/** The book refuses a smaller stake at these odds, because it would win nothing. */
export function leastStake(decimalOdds: number): number {
  return Math.ceil(ODDS_SCALE / Math.max(1, oddsToUnits(decimalOdds) - ODDS_SCALE));
}

/** What the unsold stake of an open bet pays if it wins, after late withdrawals took their percentage off the winnings. */
export function afterDeduction(
  bet: Pick<Bet, "stake" | "stakeLeft" | "potentialPayout" | "potentialPayoutLeft" | "deduction">,
): number {
  const {
    stakeLeft: stake = bet.stake,
    potentialPayoutLeft: payout = bet.potentialPayout,
    deduction = 0,
  } = bet;
  return stake + Number((BigInt(payout - stake) * BigInt(100 - deduction)) / 100n);
}
