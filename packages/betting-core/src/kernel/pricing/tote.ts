// Pari-mutuel: the winners share all stakes, less the commission. The dividend is known at the close. Until then the
// odds are estimates that count the opening stakes too. A winner gets at least the stake, and the house risks nothing.

import { BASIS_POINTS, ODDS_MAX, ODDS_SCALE } from "../base/units.ts";
import { faultOf, oddsOnTick, roomOf, splitByPrior } from "./parameters.ts";
import type { Market, PricingStrategy } from "./strategy.ts";
import { checkObject } from "../base/arguments.ts";

export const tote: PricingStrategy = {
  name: "tote",
  pool: true,
  fault: faultOf,
  open: splitByPrior,

  price(market, odds, caps, from, to) {
    const { staked, totalStaked } = market;
    const { virtual, totalVirtual, pricing } = market.text;
    const room = roomOf(market);
    const net = (totalVirtual + totalStaked) * (BASIS_POINTS - pricing.commissionBp);
    for (let position = from; position < to; position++) {
      const own = (virtual[position] as number) + (staked[position] as number);
      const dividend = Math.min(ODDS_MAX, Math.floor(net / own));
      const shown = oddsOnTick(Math.max(0, dividend - ODDS_SCALE), pricing.tick);
      odds[position] = shown;
      caps[position] = shown === 0 ? 0 : room;
    }
  },

  oddsFor(_market, _position, _stake, shown) {
    return shown;
  },
};

/** A pool, as the bets on one of its outcomes see it. */
export interface Pool {
  readonly commissionBp: number;
  /** The dividend is rounded down to a multiple of this, in ten-thousandths. */
  readonly tick: number;
  /** The stakes on that outcome, and on all outcomes, in minor units. */
  readonly staked: number;
  readonly totalStaked: number;
  /** Each bet gets its exact share, rounded down. The dividend is then only for show. */
  readonly isExact?: boolean;
}

interface PoolStakes extends Pick<Market, "staked" | "totalStaked"> {
  readonly text: { readonly pricing: Pick<Pool, "commissionBp" | "tick"> };
}

/** The odds that a pool pays if betting ends now and the outcome wins alone, in ten-thousandths. 0 if nobody has backed it. */
export function poolDividendOf(pool: Pool): number {
  checkObject(pool, "The pool", "an object with its stakes", "staked", "totalStaked");
  return dividendOf(stakesOf(pool), [0], 0);
}

/** What all bets on the outcome get together if it wins alone. */
export function poolPayoutOf(pool: Pool): number {
  return pool.staked + prizeOf(stakesOf(pool), [0]);
}

function stakesOf(pool: Pool): PoolStakes {
  return { text: { pricing: pool }, staked: [pool.staked], totalStaked: pool.totalStaked };
}

/**
 * What a stake on a winner pays if betting ends like this, in ten-thousandths: rounded down to the tick (the breakage is
 * the house's), at least the stake. In a dead heat the winners get their stakes back first, and what is left is divided
 * evenly among those outcomes that somebody backed. 0 if nobody backed this one.
 *
 * @param winners positions of all that have won
 */
export function dividendOf(pool: PoolStakes, winners: readonly number[], winner: number): number {
  const own = pool.staked[winner] as number;
  if (own === 0) return 0;
  const gained = Math.floor((prizeOf(pool, winners) * ODDS_SCALE) / own);
  return ODDS_SCALE + gained - (gained % pool.text.pricing.tick);
}

/** What the bets on each winner share besides their stakes, in minor units. */
export function prizeOf({ text, staked, totalStaked }: PoolStakes, winners: readonly number[]): number {
  // This product and the one in `dividendOf` are at most 9e11 · 1e4, so both are exact.
  const net = Math.floor((totalStaked * (BASIS_POINTS - text.pricing.commissionBp)) / BASIS_POINTS);
  let backed = 0;
  let sharers = 0;
  for (const each of winners) {
    const stakes = staked[each] as number;
    backed += stakes;
    if (stakes > 0) sharers++;
  }
  return sharers === 0 ? 0 : Math.floor(Math.max(0, net - backed) / sharers);
}
