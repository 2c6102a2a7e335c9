// A constant-product market maker, in exact integers. It holds a reserve of claims on each outcome. A stake adds to all
// reserves, and the payout comes out of one, so that their product never falls. So no set of bets wins for sure, and no
// loss exceeds the opening reserve.

import { payoutOf } from "../base/money.ts";
import { SAFELY_BELOW } from "../base/numbers/elementary.ts";
import { mulDiv, mulDivCeil } from "../base/numbers/mul-div.ts";
import { BASIS_POINTS, type MinorUnits, ODDS_MAX, ODDS_SCALE, type Odds, trusted } from "../base/units.ts";
import { largestStake } from "./largest-stake.ts";
import { faultOf, oddsOnTick, POOL_MAX, roomOf, SMALLEST_STAKE } from "./parameters.ts";
import type { Market, PricingStrategy } from "./strategy.ts";

export const cpmm: PricingStrategy = {
  name: "cpmm",
  pool: false,

  fault(pricing, outcomes) {
    return faultOf(pricing, outcomes, 1);
  },

  // A price is inversely proportional to its reserve. The least likely outcome has the greatest reserve, which bounds
  // the house's loss.
  open({ virtualStake, prior }, outcomes) {
    if (prior === undefined) return Array.from({ length: outcomes }, () => virtualStake);
    const least = Math.min(...prior);
    return prior.map((chance) => Math.max(1, Math.floor((virtualStake * least) / chance)));
  },

  price(market, odds, caps, from, to) {
    const { tick, commissionBp } = market.text.pricing;
    const bettorShare = BASIS_POINTS - commissionBp;
    const room = roomOf(market);
    const reserves = reservesOf(market);
    for (let position = from; position < to; position++) {
      const own = reserves[position] as number;
      const smallest = gainOf(reserves, position, SMALLEST_STAKE);
      const shown = oddsOnTick(rateOf(smallest, bettorShare, SMALLEST_STAKE), tick);
      const slack = caps[position] as number;
      odds[position] = shown;
      // No stake wins more than the reserve. So a stake above this bound would get odds below 1 + tick.
      const most = shown === 0 ? 0 : Math.min(room, Math.floor((own * bettorShare) / tick));
      caps[position] = largestStake(most, (stake) => {
        const gain = gainOf(reserves, position, stake);
        return rateOf(gain, bettorShare, stake) >= tick && profitOf(gain, bettorShare, stake) <= slack;
      });
    }
  },

  oddsFor(market, position, stake, shown) {
    const { tick, commissionBp } = market.text.pricing;
    const gain = gainOf(reservesOf(market), position, stake);
    return Math.min(shown, oddsOnTick(rateOf(gain, BASIS_POINTS - commissionBp, stake), tick));
  },
};

/**
 * The house's gain on each outcome, plus its opening reserve. A void can lower the product of the reserves. All are
 * then raised by the same amount until they have their opening product, so the promised payouts alone set the odds.
 */
function reservesOf({ text, liabilities, totalStaked }: Market): number[] {
  const { virtual } = text;
  const reserves = liabilities.map((liability, position) => {
    return (virtual[position] as number) + totalStaked - liability;
  });
  if (isWhole(reserves, virtual, 0)) return reserves;
  let short = 0;
  // This amount restores every reserve to at least its opening value.
  let enough = Math.max(...virtual.map((opening, position) => opening - (reserves[position] as number)));
  while (enough - short > 1) {
    const middle = Math.floor((short + enough) / 2);
    if (isWhole(reserves, virtual, middle)) enough = middle;
    else short = middle;
  }
  return reserves.map((reserve) => Math.min(POOL_MAX, reserve + enough));
}

/** Whether the raised reserves reach the opening product. Uses only × and ÷, so all machines agree. */
function isWhole(reserves: readonly number[], opening: readonly number[], added: number): boolean {
  let product = 1;
  for (let position = 0; position < reserves.length; position++) {
    const reserve = (reserves[position] as number) + added;
    if (reserve < 1) return false;
    product *= reserve / (opening[position] as number);
  }
  return product >= SAFELY_BELOW;
}

/** The profit that a stake takes out of its outcome's reserve, in ten-thousandths of minor units. */
function gainOf(reserves: readonly number[], position: number, stake: number): number {
  // This product is at most 9e11 · 1e4. Each other reserve grows by the stake, and this one shrinks in proportion,
  // rounded up.
  const before = (reserves[position] as number) * ODDS_SCALE;
  let left = before;
  for (let other = 0; other < reserves.length; other++) {
    const reserve = reserves[other] as number;
    if (other !== position) left = mulDivCeil(left, reserve, reserve + stake);
  }
  return before - left;
}

/** Profit per unit of stake in ten-thousandths, less the commission. */
function rateOf(gain: number, bettorShare: number, stake: number): number {
  return Math.min(ODDS_MAX, mulDiv(gain, bettorShare, BASIS_POINTS * stake));
}

/** Returns the profit in minor units, less the commission. It is never more than the longest odds would pay. */
function profitOf(gain: number, bettorShare: number, stake: number): number {
  const profit = mulDiv(gain, bettorShare, BASIS_POINTS * ODDS_SCALE);
  return Math.min(profit, payoutOf(trusted<MinorUnits>(stake), trusted<Odds>(ODDS_MAX)) - stake);
}
