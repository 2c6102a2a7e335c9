// The numbers of the rule `risk`.

import { AMOUNT_MAX } from "../../base/units.ts";
import type { RiskRules } from "../../base/values.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";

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
