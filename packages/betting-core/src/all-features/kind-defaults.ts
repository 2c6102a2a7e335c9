// The kind of a book decides its defaults. A server opens every book with them, however it was set up.

import type { Guards } from "../features/guards/guards.ts";
import { trusted } from "../kernel/base/units.ts";
import { DEFAULT_RULES } from "../kernel/pricing/default-pricing.ts";
import { withFigures } from "./default-figures.ts";
import { recommendedFor } from "./recommended-rules.ts";
import type { Rules, RulesChange } from "./rules.ts";
import { siteDefaults } from "../features/site-book/site-defaults.ts";

/** A book of play money opens with so many minor units. Nobody has paid them in, so real money needs a figure of its own. */
export const PLAY_BANKROLL = 100_000_000;

export type StaffGuards = Pick<Guards, "secondPerson" | "staffPasskeys">;

export const REAL_MONEY_GUARDS: StaffGuards = {
  secondPerson: ["settle", "void", "bankroll"],
  staffPasskeys: true,
};

/** Adds the defaults of a book's kind to the rules that somebody has named. A rule that is named keeps its value, also "off". */
export function withKindDefaults<Named extends RulesChange>(
  named: Named,
  currency: RulesChange["currency"] = named.currency,
): Named {
  const hasCashier = named.payments === "cashier";
  const defaults = recommendedFor(named.payments, named.site !== undefined)
    .filter(({ isPolicy }) => hasCashier || isPolicy !== true)
    .flatMap(({ rules }) => Object.entries(rules));
  return withFigures(
    {
      ...(hasCashier && { welcome: { amount: trusted(0), stakeFirst: true } }),
      ...(named.site && siteDefaults(named.site)),
      ...Object.fromEntries([...defaults, ...Object.entries(named).filter(([, one]) => one !== undefined)]),
    } as Named,
    currency ?? DEFAULT_RULES.currency,
  );
}

/** A book that gets its first cashier keeps the values that it has, except for what it gave away. */
export function firstCashierRules(before: Rules, named: RulesChange): RulesChange {
  const kept = Object.entries(before).filter(([name]) => name !== "currency" && name !== "welcome");
  const given = Object.entries(named).filter(([, one]) => one !== undefined);
  const change: RulesChange = Object.fromEntries([...kept, ...given]);
  return withKindDefaults({ ...change, allowance: null }, before.currency);
}
