// A game's odds and caps, which follow from its stakes.

import { OUTCOMES_MAX } from "../base/units.ts";
import { strategyNamed } from "../pricing/strategies.ts";
import type { Market, PricingStrategy } from "../pricing/strategy.ts";
import type { KernelState } from "../state.ts";
import { type GameRecord, isDecided, type Prices } from "./game-record.ts";
import { limitOf, reachOf } from "./margin.ts";
import { slackOn } from "./risk.ts";
import { isWithdrawn } from "./standing.ts";

export function strategyOf(game: GameRecord): PricingStrategy {
  return strategyNamed(game.text.pricing.strategy);
}

/** Odds and caps by position. Computed on demand and cached until the game changes. O(outcomes). */
export function pricesOf(game: GameRecord): Prices {
  game.prices ??= priced(game, strategyOf(game), limitOf(game));
  return game.prices;
}

/** Works like `pricesOf`, but lowers the caps while the house lacks the money that the game's margin could grow by. */
export function pricesNow(state: KernelState, game: GameRecord): Prices {
  const reach = reachOf(state, game);
  return reach === limitOf(game) ? pricesOf(game) : priced(game, strategyOf(game), reach);
}

function priced(game: GameRecord, strategy: PricingStrategy, reach: number): Prices {
  const odds = game.staked.slice();
  const caps = game.staked.slice();
  for (let position = 0; position < caps.length; position++) caps[position] = slackOn(game, position, reach);
  if (game.withdrawn.length === 0) strategy.price(game, odds, caps, 0, odds.length);
  else priceRest(game, strategy, odds, caps);
  for (let position = 0; position < caps.length; position++) {
    if (isDecided(game, position)) odds[position] = caps[position] = 0;
  }
  return { odds, caps };
}

const oneOdds: number[] = Array.from({ length: OUTCOMES_MAX }, () => 0);
const oneCap: number[] = oneOdds.slice();

/** Computes odds and cap of one outcome, without the cache. Both are 0 for a withdrawn or decided outcome. */
export function priceOf(
  game: GameRecord,
  strategy: PricingStrategy,
  position: number,
  reach: number = limitOf(game),
): { readonly odds: number; readonly cap: number } {
  const left = game.withdrawn.length === 0 ? undefined : positionsLeft(game);
  const place = left === undefined ? position : left.indexOf(position);
  if (place < 0 || isDecided(game, position)) return { odds: 0, cap: 0 };
  oneCap[place] = slackOn(game, position, reach);
  const market = left === undefined ? game : marketOf(game, left);
  strategy.price(market, oneOdds, oneCap, place, place + 1);
  return { odds: oneOdds[place] as number, cap: oneCap[place] };
}

/** The odds for a whole stake on an offered outcome; 0 if the stake is too large to get any. */
export function oddsFor(
  game: GameRecord,
  strategy: PricingStrategy,
  position: number,
  stake: number,
  shown: number,
): number {
  if (game.withdrawn.length === 0) return strategy.oddsFor(game, position, stake, shown);
  const left = positionsLeft(game);
  return strategy.oddsFor(marketOf(game, left), left.indexOf(position), stake, shown);
}

/** Prices the remaining outcomes as a game of their own. */
function priceRest(game: GameRecord, strategy: PricingStrategy, odds: number[], caps: number[]): void {
  const left = positionsLeft(game);
  const ownOdds = left.map(() => 0);
  const ownCaps = left.map((position) => caps[position] as number);
  strategy.price(marketOf(game, left), ownOdds, ownCaps, 0, left.length);
  odds.fill(0);
  caps.fill(0);
  for (const [place, position] of left.entries()) {
    odds[position] = ownOdds[place] as number;
    caps[position] = ownCaps[place] as number;
  }
}

/** Positions of the outcomes that may still win. */
export function positionsLeft(game: GameRecord): number[] {
  return [...game.staked.keys()].filter((position) => !isWithdrawn(game, position));
}

export function marketOf(
  { text, staked, liabilities, totalStaked }: GameRecord,
  left: readonly number[],
): Market {
  const of = (values: readonly number[]): number[] => left.map((position) => values[position] as number);
  const virtual = of(text.virtual);
  const ownStaked = of(staked);
  const ownTotal = ownStaked.reduce((sum, stakes) => sum + stakes, 0);
  // Hedge stakes on withdrawn outcomes belong to no remaining outcome. Subtracting them from the total and from each
  // liability keeps the house's result on each outcome the same.
  const elsewhere = totalStaked - ownTotal;
  return {
    text: {
      pricing: text.pricing,
      virtual,
      totalVirtual: virtual.reduce((sum, stake) => sum + stake, 0),
    },
    staked: ownStaked,
    liabilities: of(liabilities).map((liability) => liability - elsewhere),
    totalStaked: ownTotal,
  };
}
