// What an open bet pays if it wins. Everything that shows a return asks here, and all arithmetic is settlement's own.

import { checkObject } from "../../kernel/base/arguments.ts";
import { BET } from "../../kernel/base/codes.ts";
import { payoutOf } from "../../kernel/base/money.ts";
import { ODDS_SCALE, trusted } from "../../kernel/base/units.ts";
import { type Pool, poolDividendOf, poolPayoutOf } from "../../kernel/pricing/tote.ts";
import { type Grade, paidFor } from "../../kernel/settlement/grade.ts";
import { paidOnStake } from "../../kernel/settlement/payout-rule.ts";
import { type Leg, standingOf } from "./lines.ts";

/** A single bet, placed or not. Money is in minor units, and odds are in ten-thousandths. */
export interface OpenSingle {
  readonly stake: number;
  /** What partial cash-outs have left of the stake. */
  readonly stakeLeft?: number;
  readonly odds: number;
  /** The percentage that withdrawals take off the winnings. */
  readonly deduction?: number;
  /** A bet in a pool needs this, and its `odds` do not count. The pool's sums must include the bet's own stake. */
  readonly pool?: Pool | undefined;
}

/** What is known of a pick so far. It has no grade while it is open. */
export interface PickSoFar {
  readonly grade?: Grade | undefined;
  readonly deduction?: number | undefined;
}

/** A multiple, placed or not. Its stakes are those of each line. A `MultipleView` is one. */
export interface OpenMultiple extends Pick<OpenSingle, "stake" | "stakeLeft"> {
  readonly folds: readonly number[];
  readonly legs: readonly {
    readonly odds: number;
    readonly picks: readonly PickSoFar[];
    readonly place?: PickSoFar & { readonly odds: number };
  }[];
}

/**
 * Returns what a bet pays if all its open picks win, stake included. It counts the legs that have a result, and deductions.
 * It leaves out what cash-outs have paid already. In a pool, later bets change it until betting closes.
 *
 * @example
 * potentialReturnOf({ stake: 1_000, odds: 30_000, deduction: 25 }); // 2500
 */
export function potentialReturnOf(bet: OpenSingle | OpenMultiple): number {
  checkObject(bet, "The bet", "an object such as { stake: 1_000, odds: 30_000 }", "stake");
  const { stakeLeft: stake = bet.stake } = bet;
  if ("legs" in bet) {
    const wins = bet.legs.map(({ odds, picks }) => wonUnlessGraded(odds, picks));
    const places = bet.legs.flatMap(({ place }) => (place ? wonUnlessGraded(place.odds, [place]) : []));
    return standingOf({ stake, folds: bet.folds, parts: places.length > 0 ? [wins, places] : [wins] }).payout;
  }
  const { odds, deduction = 0, pool } = bet;
  if (pool === undefined) return paidFor("won", stake, payoutOf(trusted(stake), trusted(odds)), deduction);
  const share =
    pool.isExact === true && pool.staked > 0
      ? { paid: poolPayoutOf(pool), per: pool.staked }
      : { paid: poolDividendOf(pool), per: ODDS_SCALE };
  return paidOnStake({ status: BET.won, pays: "share", ...share }, stake, odds, deduction);
}

/** The payout does not depend on which game a pick is on. */
function wonUnlessGraded(odds: number, picks: readonly PickSoFar[]): Leg {
  return {
    odds,
    picks: picks.map(({ grade = "won", deduction = 0 }) => ({ game: 0, position: 0, grade, deduction })),
  };
}
