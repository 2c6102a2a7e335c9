// The rules of the house that the kernel itself follows. Features add theirs.

import { added, fieldsOf, flag, money, number, oneOf, optional, word } from "../base/bytes/layout.ts";
import { AMOUNT_MAX, BASIS_POINTS, type MinorUnits, OUTCOMES_MIN, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { DEFAULT_MARGIN_MAX, DEFAULT_PRICING, DEFAULT_RULES } from "../pricing/default-pricing.ts";
import { filledPricing, withLimit } from "../pricing/filled-pricing.ts";
import { fault } from "../pricing/parameters.ts";
import { pricingLayout } from "../pricing/pricing-layout.ts";
import { strategyNamed } from "../pricing/strategies.ts";
import type { KernelState } from "../state.ts";
import { flagRule, rangeFault, type Rule } from "./rule-list.ts";

const EXPONENT_MAX = 4;

export interface KernelRules {
  /** An ISO 4217 code (`XXX` for none) and the number of decimals, 0 to 4. It never changes. */
  readonly currency: { readonly code: string; readonly exponent: number };
  /** The gift of a new account. With `stakeFirst` it must be staked before it can be withdrawn. */
  readonly welcome: { readonly amount: MinorUnits; readonly stakeFirst: boolean };
  /** The part of an outcome's cap that one bet may take, in basis points. */
  readonly shareBp: number;
  /** A new game gets from here what its own pricing leaves out. */
  readonly pricing: Pricing;
  /** The least stake in games whose pricing names none. */
  readonly stakeMin?: MinorUnits;
  /** Who moves money: customers by themselves (the default), a cashier, or nobody. */
  readonly payments?: "self" | "cashier" | "none";
  /** The book takes no quoted odds whose chances sum to under 90 % or over 200 % a place; from version 4 on. */
  readonly refuseImplausibleOdds?: boolean;
}

/** Rules to replace, each as a whole. What `pricing` leaves out has its default. */
export type KernelRulesChange = Partial<Omit<KernelRules, "pricing">> & {
  readonly pricing?: Partial<Pricing>;
};

/** A book that was opened without rules keeps those of version 1. */
export function rulesOf<Rules extends KernelRules>({
  rules,
  counters,
}: Pick<KernelState, "counters"> & { readonly rules: Rules | null }): Rules {
  const welcome = { amount: trusted<MinorUnits>(counters.welcomeBalance), stakeFirst: false };
  // Every rule of a feature is optional.
  return rules ?? ({ ...DEFAULT_RULES, welcome, pricing: DEFAULT_PRICING } as Rules);
}

/** The limit that one person may give a market. Rules that name none, such as those of older books, have that of a new book. */
export function defaultLimitOf({ pricing }: Pick<KernelRules, "pricing">): MinorUnits {
  return trusted(pricing.marginMax ?? Math.max(pricing.margin, DEFAULT_MARGIN_MAX));
}

export const currency: Rule<KernelRules["currency"]> = {
  layout: optional(fieldsOf({ code: word, exponent: number })),
  filled: ({ code, exponent }) => ({ code, exponent }),
  fault: ({ code, exponent }) =>
    /^[A-Z]{3}$/.test(code)
      ? rangeFault("currency.exponent", exponent, 0, EXPONENT_MAX)
      : { path: "currency.code", message: "must be an ISO 4217 code of three capitals, such as EUR" },
};

export const welcome: Rule<KernelRules["welcome"]> = {
  layout: optional(fieldsOf({ amount: money, stakeFirst: flag })),
  filled: ({ amount, stakeFirst }) => ({ amount, stakeFirst }),
  fault: ({ amount }) => rangeFault("welcome.amount", amount, 0, AMOUNT_MAX),
  audit: ({ amount, stakeFirst }) => ({ welcome: amount, stakeFirst: String(stakeFirst) }),
};

export const shareBp: Rule<number> = {
  layout: optional(number),
  fault: (share) => rangeFault("shareBp", share, 0, BASIS_POINTS),
};

export const pricing: Rule<Partial<Pricing>, Pricing> = {
  layout: optional(pricingLayout),
  filled: (given, version) =>
    filledPricing(
      withLimit(given, version < SINCE.defaultMarginLimit ? undefined : DEFAULT_MARGIN_MAX),
      DEFAULT_RULES.pricing,
    ),
  fault(filled) {
    const own = (["odds", "prior", "pushBp"] as const).find((field) => filled[field] !== undefined);
    if (own !== undefined) return fault(own, "belongs to one game, not to the rules");
    if (filled.strategy === "quoted")
      return fault("strategy", "cannot be quoted: a game is quoted by its own odds");
    return strategyNamed(filled.strategy).fault(filled, OUTCOMES_MIN);
  },
};

export const stakeMin: Rule<MinorUnits> = {
  layout: optional(money),
  fault: (least) => rangeFault("stakeMin", least, 0, AMOUNT_MAX),
};

export const payments: Rule<"self" | "cashier" | "none"> = {
  layout: added(SINCE.payments, oneOf(["self", "cashier", "none"], { self: 3, cashier: 3, none: 3 })),
};

export const refuseImplausibleOdds: Rule<boolean> = flagRule(SINCE.checkedPrices);
