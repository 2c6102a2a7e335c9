// The rule that asks who a customer is.

import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithCustomerRules {
  /** Only customers with `verified` in their terms may deposit, bet and withdraw. */
  readonly verifiedOnly?: boolean;
}

export const verifiedOnly: Rule<boolean> = flagRule(3);
