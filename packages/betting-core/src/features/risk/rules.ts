// The numbers of the rule `risk`.

import { added, fieldsOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import { AMOUNT_MAX } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { orNull, type Rule } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";

export interface WithRiskRules {
  /** Risk is counted by match and by person, and an old price takes less than a fresh one; from version 5 on. */
  readonly risk?: RiskRules;
}

/** The limits of the rule `risk`, in minor units. They refuse new bets, and never cut a payout. */
export interface RiskRules {
  /** The most that the house may lose on all markets of one match. */
  readonly matchMax: number;
  /** The most that one person may win on one match. */
  readonly personMax: number;
  /** The most that the bets which a person places on one day in UTC may win together. */
  readonly dayMax: number;
  /** A person may put this much on a match, however old its prices are. */
  readonly smallStake: number;
}

const LEAST = [
  ["matchMax", 1],
  ["personMax", 1],
  ["dayMax", 1],
  ["smallStake", 0],
] as const;

/** By default, a person can win on a whole match what one market can lose, and the house can lose three times that. */
export function filledRiskRules(given: Partial<RiskRules>): RiskRules {
  const { matchMax = 600_000, personMax = 200_000, dayMax = 2_000_000, smallStake = 7_000 } = given;
  return { matchMax, personMax, dayMax, smallStake };
}

export function riskRulesFault(
  given: Partial<RiskRules> | null | undefined,
): { readonly path: string; readonly message: string } | undefined {
  const rules = filledRiskRules(given ?? {});
  const wrong = LEAST.find(([name, least]) => !isIntegerIn(rules[name], least, AMOUNT_MAX));
  return wrong && { path: `risk.${wrong[0]}`, message: `must be ${wrong[1]} to ${AMOUNT_MAX}` };
}

export const risk: Rule<Partial<RiskRules> | null, RiskRules> = {
  layout: added(
    SINCE.risk,
    orNull(
      fieldsOf<Partial<RiskRules>>({
        matchMax: optional(number),
        personMax: optional(number),
        dayMax: optional(number),
        smallStake: optional(number),
      }),
    ),
  ),
  canEnd: true,
  filled: filledRiskRules,
  fault: riskRulesFault,
};
