// The figures of a site's book, which all follow from its usual stake.

import type { RulesChange } from "../../all-features/rules.ts";
import { AMOUNT_MAX, trusted } from "../../kernel/base/units.ts";
import { depthUnitOf } from "../../markets/game-depth.ts";
import { movingPricing, reserveOfDepth } from "../../markets/moving-pricing.ts";
import type { SiteRules } from "./rules.ts";

/** The house may lose this many usual stakes on one market, or pay as many for one accumulator. */
const STAKES_AT_RISK = 1_000;
/** The house pays the bonuses too. This lasts for a million of them, each of a usual stake. */
const STAKES_IN_BANKROLL = 1_000_000;
/** One part in so many of the bankroll pays accumulators. */
const FUND_PARTS = 5;

export function siteDefaults(site: SiteRules): RulesChange {
  const currency = { code: "XXX", exponent: 0 };
  const limit = STAKES_AT_RISK * site.stake;
  return {
    currency,
    payments: "cashier",
    welcome: { amount: trusted(0), stakeFirst: true },
    // The usual default allows a sure win in a market as shallow as this.
    pricing: {
      ...movingPricing(reserveOfDepth("few", 2, depthUnitOf({ currency, site }))),
      marginMax: trusted(limit),
    },
    multiples: { payoutMax: limit },
    table: true,
    membersOnly: false,
  };
}

export function siteHouse({ stake }: SiteRules): { readonly bankroll: number; readonly fund: number } {
  const bankroll = Math.min(STAKES_IN_BANKROLL * stake, AMOUNT_MAX);
  return { bankroll, fund: bankroll / FUND_PARTS };
}
