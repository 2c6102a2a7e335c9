// The default pricing and rules.

import { BASIS_POINTS, type MinorUnits, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import type { KernelRules } from "../house/rules.ts";

/**
 * The default of version 1: virtual stake 100.00, commission 50 %, margin 50.00, odds with two decimals. New programs want
 * `Bookmaker.ask`, or an empty `pricing`.
 */
export const DEFAULT_PRICING: Pricing = {
  strategy: "ratio/pre",
  virtualStake: trusted<MinorUnits>(10_000),
  commissionBp: 5_000,
  margin: trusted<MinorUnits>(5_000),
  tick: 100,
};

/** What a new account is given unless the book says otherwise: 100.00. */
export const DEFAULT_WELCOME_BALANCE: MinorUnits = trusted<MinorUnits>(10_000);

/** From version 3 on, the most that the house loses on a market of a fixture unless told otherwise: 2 000.00. */
export const DEFAULT_MARGIN_MAX: MinorUnits = trusted<MinorUnits>(200_000);

/** The rules of a new book at version 2. With this pricing 1/odds sum to about 103 percent. */
export const DEFAULT_RULES: KernelRules = {
  currency: { code: "XXX", exponent: 2 },
  welcome: { amount: DEFAULT_WELCOME_BALANCE, stakeFirst: true },
  shareBp: BASIS_POINTS,
  pricing: { ...DEFAULT_PRICING, virtualStake: trusted<MinorUnits>(200_000), commissionBp: 500 },
};
