// Hanson's logarithmic market scoring rule. The cost of all promised payouts L is C(L) = b · ln Σ w·e^(L/b), and a bet
// gets the payout that raises C by its stake. Prices depend only on what is promised, not on the order of the bets. So
// no set of bets wins for sure, and the house loses at most b · ln(1 / least chance), which is the virtual stake.
//
// With r = Σ over the other outcomes of w'/w · e^((L' − L)/b), the profit of a stake s is b · ln(1 + r·(1 − e^(−s/b))).
// Only positive numbers are added there, so no precision is lost.

import { payoutOf } from "../base/money.ts";
import { exp, expm1, ln, log1p, SAFELY_BELOW } from "../base/numbers/elementary.ts";
import { BASIS_POINTS, type MinorUnits, type Odds, ODDS_MAX, ODDS_SCALE, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import { largestStake } from "./largest-stake.ts";
import { faultOf, oddsOnTick, roomOf, SMALLEST_STAKE } from "./parameters.ts";
import type { Market, PricingStrategy } from "./strategy.ts";

/** Keeps the sum finite. The odds reach their maximum long before e^600. */
const EXPONENT_MAX = 600;
/** In minor units. It is above the rounding errors of a worth at the greatest depth. */
const WORTH_ERROR_MAX = 0.01;

export const lmsr: PricingStrategy = {
  name: "lmsr",
  pool: false,

  fault(pricing, outcomes) {
    return faultOf(pricing, outcomes, 1);
  },

  /** Weights of the outcomes in C. */
  open({ prior }, outcomes) {
    return prior === undefined ? Array.from({ length: outcomes }, () => 1) : [...prior];
  },

  price(market, odds, caps, from, to) {
    const { pricing } = market.text;
    const { tick } = pricing;
    const room = roomOf(market);
    const depth = depthOf(pricing, market.staked.length);
    for (let position = from; position < to; position++) {
      const against = weightRatioOf(market, position, depth);
      const shown = oddsOnTick(
        wholeRate(gainOf(depth, against, SMALLEST_STAKE) * bettorShareOf(pricing)),
        tick,
      );
      const slack = caps[position] as number;
      odds[position] = shown;
      // The profit of any stake has an upper bound. So a stake above `most` would get odds below 1 + tick.
      const most = (gainOf(depth, against, Number.POSITIVE_INFINITY) * bettorShareOf(pricing)) / tick;
      caps[position] = largestStake(shown === 0 ? 0 : Math.min(room, Math.floor(most) + 1), (stake) => {
        const gain = gainOf(depth, against, stake) * bettorShareOf(pricing);
        return wholeRate(gain / stake) >= tick && profitOf(gain, stake) <= slack;
      });
    }
  },

  oddsFor(market, position, stake, shown) {
    const { pricing } = market.text;
    const depth = depthOf(pricing, market.staked.length);
    const gain = gainOf(depth, weightRatioOf(market, position, depth), stake) * bettorShareOf(pricing);
    return Math.min(shown, oddsOnTick(wholeRate(gain / stake), pricing.tick));
  },
};

/** The chance that the promised payouts give an outcome, without commission. Those of all outcomes add up to 1. */
export function lmsrChanceOf(market: Market, position: number): number {
  return 1 / (1 + weightRatioOf(market, position, depthOf(market.text.pricing, market.staked.length)));
}

/** Returns by how much C falls without these payouts on the outcomes, in minor units and rounded down. */
export function lmsrWorthOf({ text, liabilities }: Market, payouts: readonly number[]): number {
  const depth = depthOf(text.pricing, liabilities.length);
  const rest = liabilities.map((each, position) => each - payouts[position]!);
  const [top, restTop] = [Math.max(...liabilities), Math.max(...rest)];
  // Exponents count from the greatest liability, so no sum overflows or vanishes.
  const weigh = (promised: readonly number[], from: number): number =>
    promised.reduce((sum, each, at) => sum + text.virtual[at]! * exp((each - from) / depth), 0);
  const fraction = depth * ln(weigh(liabilities, top) / weigh(rest, restTop));
  return Math.max(0, top - restTop + Math.floor(fraction - WORTH_ERROR_MAX));
}

/**
 * Returns b of the formula, in whole minor units. The least likely outcome can then cost the house the virtual stake.
 */
function depthOf({ virtualStake, prior }: Pricing, outcomes: number): number {
  const against = prior === undefined ? outcomes : BASIS_POINTS / Math.min(...prior);
  return Math.max(1, Math.floor((virtualStake / ln(against)) * SAFELY_BELOW));
}

/** Returns r of the formula: the weight of all other outcomes, divided by that of this one. */
function weightRatioOf({ text, liabilities }: Market, position: number, depth: number): number {
  const own = liabilities[position] as number;
  const weight = text.virtual[position] as number;
  let against = 0;
  for (let other = 0; other < liabilities.length; other++) {
    if (other === position) continue;
    const exponent = ((liabilities[other] as number) - own) / depth;
    against += ((text.virtual[other] as number) / weight) * exp(Math.min(EXPONENT_MAX, exponent));
  }
  return against;
}

/** Profit of the stake before commission, in minor units and their fractions. */
function gainOf(depth: number, against: number, stake: number): number {
  return depth * log1p(against * -expm1(-stake / depth));
}

/** Returns the bettor's share of a profit. It is in ten-thousandths, so it also scales a profit to the unit of odds. */
function bettorShareOf({ commissionBp }: Pricing): number {
  return BASIS_POINTS - commissionBp;
}

/** Profit per unit of stake in whole ten-thousandths. */
function wholeRate(rate: number): number {
  return Math.floor(Math.min(ODDS_MAX, rate * SAFELY_BELOW));
}

/** Returns the profit in minor units, capped by the longest odds. @param gain in ten-thousandths of minor units */
function profitOf(gain: number, stake: number): number {
  const most = payoutOf(trusted<MinorUnits>(stake), trusted<Odds>(ODDS_MAX)) - stake;
  return Math.min(most, Math.floor((gain / ODDS_SCALE) * SAFELY_BELOW));
}
