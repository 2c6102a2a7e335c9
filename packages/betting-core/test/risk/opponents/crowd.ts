// Ordinary customers. They stake up to 50.00, mostly on the result, and like favourites more than the odds justify.

import type { Dice } from "../../properties/replicas/dice.ts";
import type { Offered, Saturday } from "./saturday.ts";

const STAKES = [
  [15, 200],
  [25, 500],
  [30, 1_000],
  [20, 2_000],
  [10, 5_000],
] as const;
/** So each customer places about this many bets on the day. */
const BETS_EACH = 3;

/** Places so many bets for each match, and a fifth of them as accumulators. @returns the share that the book took */
export function shareTaken(day: Saturday, dice: Dice, betsPerMatch: number): number {
  const bets = betsPerMatch * day.matches.length;
  const pickIn = (markets: Offered[][]): Offered => {
    const market = dice.percent(50) ? markets[0]! : dice.pick(markets);
    return dice.weighted(market.map((offered) => [offered.chance ** 1.3, offered] as const));
  };
  let taken = 0;
  for (let bet = 0; bet < bets; bet++) {
    const customer = `customer-${dice.below(Math.ceil(bets / BETS_EACH))}`;
    const first = dice.below(day.matches.length);
    const picks = Array.from({ length: dice.percent(20) ? dice.between(2, 4) : 1 }, (_, leg) =>
      pickIn(day.matches[(first + leg) % day.matches.length]!),
    );
    const stake = dice.weighted(STAKES);
    if (picks.length === 1 ? day.bet(customer, picks[0]!, stake) : day.accumulator(customer, picks, stake))
      taken++;
  }
  return taken / bets;
}
