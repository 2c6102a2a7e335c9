// The rule that lets rows leave memory early.

import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithArchiveRules {
  /** A large book archives decided singles after 2 days instead of 30; from version 6 on. */
  readonly archiveEarly?: boolean;
}

export const archiveEarly: Rule<boolean> = flagRule(SINCE.earlyArchive);
