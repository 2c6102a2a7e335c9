// Finds pricing that is known to let bettors win for sure, with an example. Under the ratio formulas the cost of a set
// of bets depends on their order, and a wide margin lets a bettor exploit that. Pools and market makers with a cost
// function (cpmm, lmsr) are safe.
//
// `ratio/post` needs many small bets for that, and `ratio/pre` only two. With the commission c, those two win once the
// margin, divided by the virtual stakes of all outcomes but the favourite, exceeds c·(2 − c) / (1 − c). Longer series
// win with a smaller margin, so half of that counts as the largest safe one.

import { exp, log1p } from "../base/numbers/elementary.ts";
import { mulDiv } from "../base/numbers/mul-div.ts";
import {
  BASIS_POINTS,
  type MinorUnits,
  ODDS_SCALE,
  type OutcomeKey,
  outcomeKey,
  trusted,
} from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import { isArbitrage } from "./arbitrage.ts";
import { PaperMarket } from "./paper-market.ts";

/** Bets from an empty book, in this order, that win together whatever happens. */
export interface SureWin {
  readonly bets: readonly SureWinLeg[];
  /** The sum of all stakes. */
  readonly staked: MinorUnits;
  /** What comes back less what was staked, in the worst case. */
  readonly profit: MinorUnits;
}

/** Bets on one outcome, as a part of a sure win. */
export interface SureWinLeg {
  readonly outcome: OutcomeKey;
  /** The leg is this many bets of equal size, one after another. */
  readonly times: number;
  /** The sum of the leg's stakes. */
  readonly staked: MinorUnits;
  /** The sum of the leg's payouts, if the outcome wins. */
  readonly payout: MinorUnits;
}

/** Says why a pricing lets bettors win for certain. */
export interface UnsafePricing {
  /** The widest margin that is not known to be unsafe, the other parameters being what they are. */
  readonly marginMax: MinorUnits;
  /**
   * The example is undefined if the search found none, as when rounding to the tick takes what small bets would win.
   */
  readonly example: SureWin | undefined;
}

/**
 * Whether two bets, or many small ones in two legs, are known to win for sure from an empty book. Cheap.
 *
 * @param opening stakes of the outcomes that may win, as the strategy made them
 */
export function isUnsafe(pricing: Pricing, opening: readonly number[], places = 1): boolean {
  if (pricing.strategy === "quoted") return isArbitrage(opening, places);
  const margin =
    pricing.strategy === "ratio/pre" ? pairMarginOf(pricing, opening) : safeMarginOf(pricing, opening);
  return pricing.margin > margin;
}

/**
 * Why the parameters are unsafe, with an example in figures.
 *
 * @param pricing parameters that a book would take
 * @param withdrawn positions of outcomes that cannot win any more
 * @returns undefined if no sure win is known
 * @example
 * explainUnsafePricing({ ...DEFAULT_PRICING, commissionBp: 500 }, 2)?.example?.profit
 */
export function explainUnsafePricing(
  pricing: Pricing,
  outcomes: number,
  withdrawn: readonly number[] = [],
): UnsafePricing | undefined {
  const empty = new PaperMarket(pricing, outcomes, withdrawn);
  const marginMax = safeMarginOf(pricing, empty.text.virtual);
  if (pricing.margin <= marginMax) return undefined;
  return { marginMax: trusted<MinorUnits>(marginMax), example: findSureWin(empty) };
}

/** The widest margin not known to be unsafe; Infinity if none is. */
export function safeMarginOf(pricing: Pricing, opening: readonly number[]): number {
  switch (pricing.strategy) {
    case "ratio/pre":
      // A longer series of bets wins at a smaller margin than a pair does. A search found 0.58 of it at low commission,
      // so half is safe there.
      return Math.floor(pairMarginOf(pricing, opening) / 2);
    case "ratio/post":
      return Math.floor(othersOf(opening) * safeRatioAfter(pricing.commissionBp));
    case "cpmm":
    case "lmsr":
    case "tote":
    case "quoted":
      return Number.POSITIVE_INFINITY;
    default:
      return pricing.strategy satisfies never;
  }
}

/**
 * Returns the margin above which two bets win for sure under ratio/pre, where a whole stake gets the odds before it.
 * With the commission c, that is `othersOf` · c(2 − c)/(1 − c). It is exact for two outcomes, and a good guide for
 * more.
 */
function pairMarginOf({ commissionBp }: Pricing, opening: readonly number[]): number {
  const bettorShare = BASIS_POINTS - commissionBp;
  return mulDiv(othersOf(opening), commissionBp * (BASIS_POINTS + bettorShare), bettorShare * BASIS_POINTS);
}

/** Opening stakes on all but the outcome that opens with most. */
function othersOf(opening: readonly number[]): number {
  return opening.reduce((sum, stake) => sum + stake, 0) - Math.max(...opening);
}

/**
 * Returns the safe margin of ratio/post, as a share of the other outcomes' opening stakes.
 *
 * There a stake pays for the move that it causes, so only many small bets on one outcome after another can win. Let k =
 * 1 − commission, and let the first leg multiply its outcome's stakes by a. The last bet then gains once k·ln(1 + k·ln
 * a) > 1 − 1/a. Such a leg needs the margin k·ln a. Half of that was measured to be safe; it is not proved.
 */
function safeRatioAfter(commissionBp: number): number {
  const bettorShare = (BASIS_POINTS - commissionBp) / BASIS_POINTS;
  const wins = (lnOfA: number): boolean => bettorShare * log1p(bettorShare * lnOfA) > 1 - exp(-lnOfA);
  // Without a commission, even the shortest series of such bets wins.
  if (commissionBp === 0) return 0;
  let high = 1 / 1024;
  while (!wins(high)) {
    high *= 2;
    if (high > 1e9) return Number.POSITIVE_INFINITY;
  }
  let low = high / 2;
  for (let step = 0; step < 50; step++) {
    const middle = (low + high) / 2;
    if (wins(middle)) high = middle;
    else low = middle;
  }
  return (bettorShare * low) / 2;
}

/** How many sizes of the last leg are tried. */
const SIZES = 16;
/** At most this many legs at the cap, on one outcome after another, come before that last leg. */
const LEADS_MAX = 9;
/** A leg that is split consists of this many bets. */
const SLICES = 128;
/** Splitting is slow, so it is tried only up to this many outcomes. */
const SPLIT_OUTCOMES_MAX = 3;

/**
 * Tries series of bets of one form, called walks. A walk bets the cap on one outcome after another, then a last leg of
 * any size, and then tops up each outcome until all pay the same. Not every sure win has this form, but the search of
 * the tests finds few others.
 */
function findSureWin(empty: PaperMarket): SureWin | undefined {
  for (let lead = 0; lead <= LEADS_MAX; lead++) {
    const best = bestWalk(empty, lead, 1);
    // The fewest bets that do it make the clearest example.
    if (best !== undefined) return best;
  }
  return empty.odds.length <= SPLIT_OUTCOMES_MAX ? bestWalk(empty, 0, SLICES) : undefined;
}

function bestWalk(empty: PaperMarket, lead: number, slices: number): SureWin | undefined {
  let best: SureWin | undefined;
  for (let size = 1; size <= SIZES; size++) {
    const found = walk(empty.copy(), lead, size, slices);
    if (found !== undefined && found.profit > (best?.profit ?? 0)) best = found;
  }
  return best;
}

/**
 * Tries one walk.
 *
 * @param lead how many bets at the cap come before the last leg
 * @param size the size of that leg in sixteenths of the cap, or for a split leg the step of `splitStake`
 */
function walk(market: PaperMarket, lead: number, size: number, slices: number): SureWin | undefined {
  const outcomes = market.odds.length;
  const legs: SureWinLeg[] = [];
  const payouts = market.odds.map(() => 0);
  const run = (position: number, stake: number, times: number): void => {
    const leg = runLeg(market, position, stake, times);
    if (leg.times === 0) return;
    legs.push(leg);
    payouts[position] = (payouts[position] as number) + leg.payout;
  };
  for (let step = 0; step <= lead; step++) {
    const position = step % outcomes;
    const cap = market.caps[position] as number;
    const last = slices === 1 ? (cap * size) / SIZES : splitStake(market.text.pricing, size);
    run(position, Math.floor((step < lead ? cap : last) / slices), slices);
  }
  for (let step = 1; step <= outcomes; step++) {
    const position = (lead + step) % outcomes;
    const missing = Math.max(...payouts) - (payouts[position] as number);
    if (missing > 0) run(position, stakeThatPays(market, position, missing, slices), slices);
  }
  const staked = legs.reduce((sum, leg) => sum + leg.staked, 0);
  const profit = Math.min(...payouts) - staked;
  if (profit <= 0) return undefined;
  return { bets: legs, staked: trusted<MinorUnits>(staked), profit: trusted<MinorUnits>(profit) };
}

/**
 * Returns 1/25 to 17 times the virtual stake, half as much again with each size. It only multiplies, so all machines
 * agree.
 */
function splitStake({ virtualStake }: Pricing, size: number): number {
  let stake = virtualStake / 25;
  for (let step = 1; step < size; step++) stake *= 1.5;
  return Math.floor(stake);
}

/** The least stake that gives the payout when placed `times` times; the cap if none does. */
function stakeThatPays(market: PaperMarket, position: number, payout: number, times: number): number {
  const cap = market.caps[position] as number;
  if (times === 1) {
    const odds = market.odds[position] as number;
    // If a stake moves its own odds, this stake is too small, and the walk then finds no win.
    return odds === 0 ? 0 : Math.min(cap, Math.ceil((payout * ODDS_SCALE) / odds));
  }
  let short = 0;
  let enough = Math.ceil(payout / times);
  while (enough - short > 1) {
    const middle = Math.floor((short + enough) / 2);
    if (runLeg(market.copy(), position, middle, times).payout >= payout) enough = middle;
    else short = middle;
  }
  return enough;
}

function runLeg(market: PaperMarket, position: number, stake: number, times: number): SureWinLeg {
  let taken = 0;
  let payout = 0;
  while (taken < times) {
    const won = market.bet(position, stake);
    if (won === 0) break;
    payout += won;
    taken++;
  }
  return {
    outcome: keyOf(market, position),
    times: taken,
    staked: trusted<MinorUnits>(taken * stake),
    payout: trusted<MinorUnits>(payout),
  };
}

/** The outcome's key in the game, where those that were withdrawn keep theirs. */
function keyOf({ withdrawn }: PaperMarket, position: number): OutcomeKey {
  let inGame = position;
  for (const gone of withdrawn.toSorted((one, other) => one - other)) if (gone <= inGame) inGame++;
  return outcomeKey(inGame);
}
