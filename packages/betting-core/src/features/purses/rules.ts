// The rules that keep parts of a balance in the book.

import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithPurseRules {
  /** A sale's gain can be staked at once, but withdrawn only when its games have results, or after 24 hours. */
  readonly holdSaleGains?: boolean;
  /**
   * The whole price of a cash-out, and what it wins, can be withdrawn only after its results or after 24 hours, and not while
   * it waits in the inbox. It takes the place of `holdSaleGains`; from version 5 on.
   */
  readonly pendingMoney?: boolean;
  /** An unusual gain, such as a win at odds that a person has moved far, waits for an admin's approval; from version 5 on. */
  readonly reviewGains?: boolean;
}

export const holdSaleGains: Rule<boolean> = flagRule(SINCE.purses);
export const pendingMoney: Rule<boolean> = flagRule(SINCE.pendingMoney);
export const reviewGains: Rule<boolean> = flagRule(SINCE.pendingMoney);
