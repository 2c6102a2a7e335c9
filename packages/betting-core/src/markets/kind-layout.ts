// The bytes of a market's type.

import { type Layout, oneOf } from "../base/bytes/layout.ts";
import { MARKET_TYPES, MARKETS, type MarketType } from "./market-types.ts";

const since = Object.fromEntries(MARKET_TYPES.map((type) => [type, MARKETS[type].since]));

export const marketTypeLayout: Layout<MarketType> = oneOf(MARKET_TYPES, since as Record<MarketType, number>);
