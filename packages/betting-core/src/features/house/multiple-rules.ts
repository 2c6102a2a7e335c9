// The house's rules for multiples.

import { AMOUNT_MAX } from "../../base/units.ts";
import type { MultipleRules } from "../../base/values.ts";
import { isIntegerIn } from "../../pricing/parameters.ts";
import type { BookState } from "../../state/book-state.ts";

const RANGES = [
  ["payoutMax", 1, AMOUNT_MAX],
  ["loadFactor", 1, 1_000],
  ["builderCutBp", 0, 5_000],
] as const;

export function multipleRulesOf({ rules }: BookState): MultipleRules {
  return rules?.multiples ?? filledMultipleRules({});
}

export function filledMultipleRules(given: Partial<MultipleRules>): MultipleRules {
  const { payoutMax = 1_000_000, loadFactor = 1, builderCutBp = 500 } = given;
  return { payoutMax, loadFactor, builderCutBp };
}

export function multipleRulesFault(
  given: Partial<MultipleRules> = {},
): { readonly path: string; readonly message: string } | undefined {
  const rules = filledMultipleRules(given);
  const wrong = RANGES.find(([name, min, max]) => !isIntegerIn(rules[name], min, max));
  return wrong && { path: `multiples.${wrong[0]}`, message: `must be ${wrong[1]} to ${wrong[2]}` };
}
