// Odds that people or feeds set. Stakes move only the caps. The game's `virtual` holds its current odds.

import { capOf } from "../base/money.ts";
import { type Odds, ODDS_MAX, ODDS_SCALE, trusted } from "../base/units.ts";
import { fault, roomOf, sharedFaultOf } from "./parameters.ts";
import type { PricingStrategy } from "./strategy.ts";

export const quoted: PricingStrategy = {
  name: "quoted",
  pool: false,

  fault(pricing, outcomes) {
    const { odds, tick } = pricing;
    const shared = sharedFaultOf(pricing);
    if (shared !== undefined) return shared;
    if (odds?.length !== outcomes) return fault("odds", `must have ${outcomes} prices, one for each outcome`);
    const wrong = odds.find((each) => !isQuotable(each, tick));
    if (wrong === undefined) return undefined;
    const range = `above 1 and at most ${ODDS_MAX / ODDS_SCALE}`;
    return fault("odds", `must be multiples of ${tick / ODDS_SCALE} ${range}, not ${wrong / ODDS_SCALE}`);
  },

  open({ odds = [] }) {
    return [...odds];
  },

  price(market, odds, caps, from, to) {
    const room = roomOf(market);
    for (let position = from; position < to; position++) {
      const shown = trusted<Odds>(market.text.virtual[position] as number);
      odds[position] = shown;
      caps[position] = shown === 0 ? 0 : Math.min(room, capOf(caps[position] as number, shown));
    }
  },

  oddsFor: (_market, _position, _stake, shown) => shown,
};

/** Whether a game with that tick can show these odds. 0 means "not offered". */
export function isQuotable(odds: number, tick: number): boolean {
  return odds === 0 || (odds % tick === 0 && odds > ODDS_SCALE && odds <= ODDS_MAX);
}

export const ARBITRAGE_MESSAGE = "allow bettors a sure win by backing every outcome; shorten the odds";
