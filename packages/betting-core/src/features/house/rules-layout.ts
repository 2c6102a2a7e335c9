// The bytes of the rules. `openBook` and `setRules` carry the same fields, but for the currency and the reason.

import { added, fieldsOf, flag, money, number, optional } from "../../base/bytes/layout.ts";
import type { MultipleRules, Rules } from "../../base/values.ts";
import { pricingLayout } from "../../pricing/pricing-layout.ts";

/** The rules that version 2 wrote first. */
export const FIRST_RULES = {
  welcome: optional(fieldsOf<Rules["welcome"]>({ amount: money, stakeFirst: flag })),
  shareBp: optional(number),
  pricing: optional(pricingLayout),
};

/** The rules that come last in both commands. A new rule is `added` here. */
export const LAST_RULES = {
  stakeMin: optional(money),
  multiples: added(
    3,
    fieldsOf<Partial<MultipleRules>>({
      payoutMax: optional(number),
      loadFactor: optional(number),
      builderCutBp: optional(number),
    }),
  ),
  verifiedOnly: added(3, flag),
  table: added(3, flag),
};
