// The house's rules for multiples.

import type { BookState } from "../../all-features/book-state.ts";
import { added, fieldsOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import { AMOUNT_MAX } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Rule } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";

export interface WithMultipleRules {
  /** A book can have rules for multiples from version 3 on. */
  readonly multiples?: MultipleRules;
}

/** The limits and the margin of multiples. */
export interface MultipleRules {
  /** The most that the open multiples of one customer may pay together, in minor units. */
  readonly payoutMax: number;
  /** An outcome's load may reach so many times its game's limit. */
  readonly loadFactor: number;
  /** What the house takes off the odds of a builder, in basis points. */
  readonly builderCutBp: number;
}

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

export const multiples: Rule<Partial<MultipleRules>, MultipleRules> = {
  layout: added(
    SINCE.multiples,
    fieldsOf({ payoutMax: optional(number), loadFactor: optional(number), builderCutBp: optional(number) }),
  ),
  filled: filledMultipleRules,
  fault: multipleRulesFault,
};
