// The numbers of the rule `reviewProfit`.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rules, RulesChange } from "../../all-features/rules.ts";
import { added, fieldsOf, number, optional } from "../../kernel/base/bytes/layout.ts";
import { AMOUNT_MAX } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { orNull, type Rule } from "../../kernel/house/rule-list.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";

export interface WithReviewRules {
  /** With a cashier, a withdrawal waits for a review if it takes out too much profit; from version 6 on. */
  readonly reviewProfit?: ProfitLimits;
}

/** The numbers of the rule `reviewProfit`: how much profit may be withdrawn without a review, in minor units. */
export interface ProfitLimits {
  /** By one person since their last review. */
  readonly personMax: number;
  /** By all persons together in seven days. */
  readonly weekMax: number;
}

const NUMBERS = ["personMax", "weekMax"] as const;

export function filledProfitLimits(given: Partial<ProfitLimits>): ProfitLimits {
  const { personMax = 50_000, weekMax = 1_000_000 } = given;
  return { personMax, weekMax };
}

export function profitLimitsFault(
  given: RulesChange["reviewProfit"],
): { readonly path: string; readonly message: string } | undefined {
  const limits = filledProfitLimits(given ?? {});
  const wrong = NUMBERS.find((name) => !isIntegerIn(limits[name], 0, AMOUNT_MAX));
  return wrong && { path: `reviewProfit.${wrong}`, message: `must be 0 to ${AMOUNT_MAX}` };
}

/** Whether more profit could leave without a review after this change. Customers who pay themselves out meet no review. */
export function loosensProfitLimits(
  { reviewProfit: before }: Rules,
  { reviewProfit: after = before, payments }: Pick<RulesChange, "reviewProfit" | "payments">,
): boolean {
  if (before === undefined) return false;
  return (
    !after || payments === "self" || NUMBERS.some((name) => filledProfitLimits(after)[name] > before[name])
  );
}

export const reviewProfit: Rule<Partial<ProfitLimits> | null, ProfitLimits> = {
  layout: added(
    SINCE.paymentReviews,
    orNull(fieldsOf<Partial<ProfitLimits>>({ personMax: optional(number), weekMax: optional(number) })),
  ),
  canEnd: true,
  filled: filledProfitLimits,
  fault: profitLimitsFault,
};

export function hasProfitLimits({ rules }: BookState): boolean {
  return rules?.reviewProfit !== undefined;
}
