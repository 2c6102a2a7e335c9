// The price of a multiple in a book of version 3: its payout, with each open leg counted at what its hedge leaves.

import { mulDivCeil } from "../../kernel/base/numbers/mul-div.ts";
import { BASIS_POINTS, ODDS_SCALE } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import {
  factorOf,
  type Fraction,
  type Leg,
  oddsFactor,
  paidOn,
  returnOf,
  type StakedLegs,
} from "../due/lines.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { hasOneWinner } from "./combinable.ts";

/** The price is 0 if an open leg has no hedge. */
export function hedgedPriceOf(state: BookState, { stake, folds, parts }: StakedLegs): number {
  const factors = parts.map((part) => part.map((leg) => factorOf(leg) ?? openFactorOf(state, leg)));
  return factors.flat().includes(undefined) ? 0 : paidOn(stake, returnOf(folds, factors as Fraction[][]));
}

/**
 * An open leg is worth its agreed odds, less the cost of bets that pay the same on each other outcome. The result is
 * undefined if there is no such hedge.
 */
function openFactorOf(state: BookState, { odds, picks }: Leg): Fraction | undefined {
  const { game: id, position } = picks[0]!;
  const game = state.games.get(id)!;
  const current = pricesOf(game).odds;
  if (!hasOneWinner(game) || current.includes(0)) return undefined;
  let left = odds;
  for (const [other, price] of current.entries()) {
    if (other !== position) left = Math.max(0, left - mulDivCeil(odds, ODDS_SCALE, price));
  }
  // If stakes go back, an unsold leg gains nothing. So the gain of a sale is cut by the chance of that.
  const cut = mulDivCeil(Math.max(0, left - ODDS_SCALE), game.text.pricing.pushBp ?? 0, BASIS_POINTS);
  return oddsFactor(left - cut);
}
