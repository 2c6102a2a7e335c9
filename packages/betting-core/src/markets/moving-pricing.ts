// The terms under which the odds visibly follow the stakes.

import { type MinorUnits, trusted } from "../kernel/base/units.ts";
import type { Pricing } from "../kernel/base/values.ts";

/** The house loses at most so many whole units. That is little enough for a stake of 1.00 to move the odds. */
const LIABILITY_UNITS = 100;

/**
 * Unlike the ratio strategies, this one never allows a sure win.
 *
 * @param limit the most that the book's rules let the house lose on a game, in minor units
 * @param unit how many minor units make a whole one
 */
export function movingPricing(
  limit: number,
  unit = 100,
): Pick<Pricing, "strategy" | "virtualStake" | "margin"> {
  const liability = trusted<MinorUnits>(Math.min(LIABILITY_UNITS * unit, limit));
  return { strategy: "lmsr", virtualStake: liability, margin: liability };
}
