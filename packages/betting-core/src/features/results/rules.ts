// The rule that says where a day begins.

import { added, word } from "../../kernel/base/bytes/layout.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Rule } from "../../kernel/house/rule-list.ts";

export interface WithReportRules {
  /** The zone of the reports' days and a club's weeks, such as `Europe/Rome`. The default is UTC; from version 4 on. */
  readonly timeZone?: string;
}

export const timeZone: Rule<string> = { layout: added(SINCE.seasons, word) };
