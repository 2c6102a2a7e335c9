// The rules about customers' own limits.

import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithLimitRules {
  /** Looser limits and the end of a break of 180 days or more wait for the customer's confirmation; from version 4 on. */
  readonly confirmLoosening?: boolean;
  /** A customer is offered a limit before their first deposit, and reminded of their net deposits; from version 4 on. */
  readonly promptLimits?: boolean;
}

export const confirmLoosening: Rule<boolean> = flagRule(SINCE.persons);
export const promptLimits: Rule<boolean> = flagRule(SINCE.persons);
