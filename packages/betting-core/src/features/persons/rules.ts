// The rule that lets several accounts belong to one person.

import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithPersonRules {
  /** Accounts can be linked to one person, whose breaks and limits then hold for all of them; from version 4 on. */
  readonly linkAccounts?: boolean;
}

export const linkAccountsRule: Rule<boolean> = flagRule(SINCE.persons);
