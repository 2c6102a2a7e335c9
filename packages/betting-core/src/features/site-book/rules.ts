// The rule that makes a book a site's: one whose users and coins belong to another application.

import type { Rules, RulesChange } from "../../all-features/rules.ts";
import { added, fieldsOf, number, word } from "../../kernel/base/bytes/layout.ts";
import type { FieldFault } from "../../kernel/base/rejected.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { rangeFault, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithSiteRules {
  /** Only a book that was opened with this rule has it, and it keeps it for life; from version 10 on. */
  readonly site?: SiteRules;
}

/** What a site's book knows of the site's coins. */
export interface SiteRules {
  /** Their name in the plural, such as "gems". */
  readonly coins: string;
  /** A usual stake. The depth of moving odds follows from it. */
  readonly stake: number;
}

/** Coins are whole, so a smaller stake would lose much of its winnings to rounding. */
export const USUAL_STAKE_MIN = 10;
export const USUAL_STAKE_MAX = 1_000_000;
export const COINS_NAME: RegExp = /^(?=\S)\P{Cc}{1,32}$/u;

export const site: Rule<SiteRules> = {
  layout: added(SINCE.sites, fieldsOf<SiteRules>({ coins: word, stake: number })),
  filled: ({ coins, stake }) => ({ coins, stake }),
  fault: ({ coins, stake }) =>
    COINS_NAME.test(coins)
      ? rangeFault("site.stake", stake, USUAL_STAKE_MIN, USUAL_STAKE_MAX)
      : { path: "site.coins", message: "must have 1 to 32 printable characters" },
};

/** What a site's book can never have: a real currency, or coins that its site has not sent. */
export function siteRulesFault(rules: RulesChange): FieldFault | undefined {
  if (rules.site === undefined) return undefined;
  const { currency, payments, welcome, allowance } = rules;
  const fault = (path: string, must: string) => ({ path, message: `must be ${must} in a site's book` });
  if (currency?.code !== "XXX" || currency.exponent !== 0) return fault("currency", "XXX without decimals");
  if (payments !== "cashier") return fault("payments", '"cashier"');
  if (welcome?.amount !== 0) return fault("welcome.amount", "0");
  return allowance ? fault("allowance", "off") : undefined;
}

export function siteChangeFault(before: Rules, after: Rules): FieldFault | undefined {
  return before.site === undefined && after.site !== undefined
    ? { path: "site", message: "is only for a new book. In an empty folder, run quorumbook init --kind site" }
    : siteRulesFault(after);
}
