// The rules of a book with a cashier.

import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithCashierRules {
  /** A cashier's key gets waiting withdrawals only by claiming them; from version 4 on. */
  readonly payoutsByClaim?: boolean;
  /** A customer cannot cancel a withdrawal, not even during its review; from version 7 on. */
  readonly finalWithdrawals?: boolean;
}

export const payoutsByClaim: Rule<boolean> = flagRule(SINCE.claims);
export const finalWithdrawals: Rule<boolean> = flagRule(SINCE.finalWithdrawals);
