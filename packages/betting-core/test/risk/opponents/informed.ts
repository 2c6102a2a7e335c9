// Customers who know where the odds will close. Each function returns what they expect to gain, in minor units.

import { ODDS_SCALE } from "../../../src/index.ts";
import type { DriftingMatch } from "./drifting-market.ts";
import { type Offered, Saturday, type Setting } from "./saturday.ts";

const ROUNDS_MAX = 8;
const STAKE_MIN = 100;

/** The customer stakes the most that they can on the best outcome of each market, if it has 2 % of value at odds from 1.20 on. */
export function marketByMarket(day: Saturday, marketsMax = Number.POSITIVE_INFINITY) {
  const sum = { bets: 0, gain: 0 };
  for (const market of day.matches.flatMap((markets) => markets.slice(0, marketsMax))) {
    const [best] = market.filter(({ odds, value }) => odds >= 12_000 && value >= 0.02).sort(byValue);
    const stake = best === undefined ? 0 : day.largestStake("sharp", best);
    if (stake === 0 || !day.bet("sharp", best!, stake)) continue;
    sum.bets++;
    sum.gain += stake * best!.value;
  }
  return sum;
}

/**
 * Accounts that nobody has linked take every outcome with any value, again and again, since one bet can make room for
 * another. The first `fillers` spend the limits where they gain most for what they can win. The others come afterwards,
 * and put their small stakes on the highest value.
 */
export function asGroup(day: Saturday, accounts: number, fillers: number): number {
  let gain = 0;
  for (const markets of day.matches) {
    const good = markets.flat().filter(({ value }) => value > 0);
    for (let account = 0; account < accounts; account++)
      gain += takeAll(day, `sharp-${account}`, good.toSorted(account < fillers ? byValueOfRisk : byValue));
  }
  return gain;
}

/** The most that so many accounts expect, by the best of their ways to share the work. */
export function bestGain(matches: readonly DriftingMatch[], setting: Setting, accounts: number): number {
  const ways = [0, 1, 3, 5].filter((fillers) => fillers <= accounts);
  return Math.max(...ways.map((fillers) => asGroup(new Saturday(matches, setting), accounts, fillers)));
}

function takeAll(day: Saturday, user: string, offers: readonly Offered[]): number {
  let gain = 0;
  for (let round = 0, before = -1; round < ROUNDS_MAX && gain > before; round++) {
    before = gain;
    for (const offered of offers) {
      const stake = day.largestStake(user, offered);
      if (stake >= STAKE_MIN && day.bet(user, offered, stake)) gain += stake * offered.value;
    }
  }
  return gain;
}

function byValue(one: Offered, other: Offered): number {
  return other.value - one.value;
}

function byValueOfRisk(one: Offered, other: Offered): number {
  return other.value / (other.odds - ODDS_SCALE) - one.value / (one.odds - ODDS_SCALE);
}
