// The bytes of a pricing, as games, markets and rules carry it.

import {
  added,
  fieldsOf,
  type Layout,
  listOf,
  money,
  number,
  oneOf,
  optional,
} from "../base/bytes/layout.ts";
import type { Pricing, PricingStrategyName } from "../base/values.ts";

export const STRATEGIES: readonly PricingStrategyName[] = [
  "ratio/pre",
  "ratio/post",
  "cpmm",
  "lmsr",
  "tote",
  "quoted",
];

export const pricingLayout: Layout<Partial<Pricing>> = fieldsOf({
  strategy: optional(
    oneOf(STRATEGIES, { "ratio/pre": 1, "ratio/post": 1, cpmm: 1, lmsr: 1, tote: 1, quoted: 2 }),
  ),
  virtualStake: optional(money),
  commissionBp: optional(number),
  margin: optional(money),
  tick: optional(number),
  prior: optional(listOf(number)),
  odds: optional(listOf(number)),
  pushBp: optional(number),
  stakeMin: optional(money),
  marginMax: added(3, money),
});
