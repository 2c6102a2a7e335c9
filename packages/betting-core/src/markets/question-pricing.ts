// Turns the words in which the library and REST open a question into the book's pricing.

import { type MinorUnits, trusted } from "../kernel/base/units.ts";
import type { Pricing } from "../kernel/base/values.ts";
import { type Depth, movingPricing, reserveOfDepth } from "./moving-pricing.ts";

/**
 * The book refuses a stake that would win nothing at the odds which it shows, although a pool never pays those. This virtual
 * stake on each answer keeps them level, so that a small stake on a strong favourite is taken. It is never paid.
 */
const POOL_VIRTUAL_STAKE = 1_000_000_000;

/**
 * A pool's commission is left to the caller, and fixed odds are passed on as they are.
 *
 * @param limit the most that the house may lose on one market
 * @param unit how many minor units make a whole one
 */
export function questionPricing<Price>(
  { odds, depth }: { readonly odds: "pool" | "moving" | Price[]; readonly depth?: Depth | undefined },
  answers: number,
  limit: MinorUnits,
  unit?: number,
): Partial<Pick<Pricing, "strategy" | "virtualStake" | "margin" | "marginMax" | "tick">> & {
  odds?: Price[];
} {
  if (odds === "pool")
    return { strategy: "tote", virtualStake: trusted(POOL_VIRTUAL_STAKE), margin: trusted(0), tick: 1 };
  if (odds !== "moving") return { odds, marginMax: limit };
  const reserve = depth === undefined ? reserveOfDepth("few", 2, unit) : reserveOfDepth(depth, answers, unit);
  return movingPricing(Math.min(reserve, limit));
}
