// The rules of a book: which hold, and which are allowed.

import { checkObject } from "../../base/arguments.ts";
import { fromEveryField } from "../../base/present.ts";
import { AMOUNT_MAX, BASIS_POINTS, type MinorUnits, OUTCOMES_MIN, trusted } from "../../base/units.ts";
import type { Rules, RulesChange } from "../../base/values.ts";
import { BOOK_VERSION, SINCE } from "../../base/versions.ts";
import { DEFAULT_MARGIN_MAX, DEFAULT_PRICING, DEFAULT_RULES } from "../../pricing/default-pricing.ts";
import { filledPricing, withLimit } from "../../pricing/filled-pricing.ts";
import { fault, isIntegerIn } from "../../pricing/parameters.ts";
import { strategyNamed } from "../../pricing/strategies.ts";
import type { BookState } from "../../state/book-state.ts";
import type { RulesView } from "../../views.ts";
import { filledInPlayRules, inPlayRulesFault } from "./in-play-rules.ts";
import { filledMultipleRules, multipleRulesFault, multipleRulesOf } from "./multiple-rules.ts";
import { filledPointsGame, pointsGameFault } from "./points-rules.ts";
import { filledProfitLimits, profitLimitsFault } from "./profit-limits.ts";
import { filledRiskRules, riskRulesFault } from "./risk-rules.ts";

const EXPONENT_MAX = 4;
const ALLOWANCE_DAYS_MAX = 365;
const SALE_CUT_BP = 400;
const SALE_CUT_BP_MAX = 5_000;
const OVERROUND_BP_MAX = 5_000;

/** A book that was opened without rules keeps those of version 1. */
export function rulesOf({ rules, counters }: BookState): Rules {
  const welcome = { amount: trusted<MinorUnits>(counters.welcomeBalance), stakeFirst: false };
  return rules ?? { ...DEFAULT_RULES, welcome, pricing: DEFAULT_PRICING };
}

export function rulesView(state: BookState): RulesView {
  return {
    version: state.version,
    ...rulesOf(state),
    ...(state.version >= SINCE.multiples && { multiples: multipleRulesOf(state) }),
    ...(state.version >= SINCE.salesByWorth && { saleCutBp: saleCutOf(state) }),
  };
}

/** What the house takes off the worth of a bet that it buys back, in basis points. */
export function saleCutOf({ rules }: BookState): number {
  return rules?.saleCutBp ?? SALE_CUT_BP;
}

/** The limit that one person may give a market. Rules that name none, such as those of older books, have that of a new book. */
export function defaultLimitOf({ pricing }: Pick<Rules, "pricing">): MinorUnits {
  return trusted(pricing.marginMax ?? Math.max(pricing.margin, DEFAULT_MARGIN_MAX));
}

/** Fields come in a fixed order, because rules are hashed as JSON. */
export function changedRules(before: Rules, change: RulesChange, version: number): Rules {
  const pricing =
    change.pricing &&
    withLimit(change.pricing, version < SINCE.defaultMarginLimit ? undefined : DEFAULT_MARGIN_MAX);
  const { allowance = before.allowance, risk = before.risk, inPlay = before.inPlay } = change;
  const { points = before.points, reviewProfit = before.reviewProfit } = change;
  const { code, exponent } = change.currency ?? before.currency;
  const { amount, stakeFirst } = change.welcome ?? before.welcome;
  return fromEveryField<Rules>({
    currency: { code, exponent },
    welcome: { amount, stakeFirst },
    shareBp: change.shareBp ?? before.shareBp,
    pricing: pricing === undefined ? before.pricing : filledPricing(pricing, DEFAULT_RULES.pricing),
    stakeMin: change.stakeMin ?? before.stakeMin,
    multiples: change.multiples ? filledMultipleRules(change.multiples) : before.multiples,
    verifiedOnly: change.verifiedOnly ?? before.verifiedOnly,
    table: change.table ?? before.table,
    payments: change.payments ?? before.payments,
    allowance: allowance ? { amount: allowance.amount, everyDays: allowance.everyDays } : undefined,
    refuseGuessedPrices: change.refuseGuessedPrices ?? before.refuseGuessedPrices,
    refuseImplausibleOdds: change.refuseImplausibleOdds ?? before.refuseImplausibleOdds,
    holdSaleGains: change.holdSaleGains ?? before.holdSaleGains,
    payoutsByClaim: change.payoutsByClaim ?? before.payoutsByClaim,
    confirmResults: change.confirmResults ?? before.confirmResults,
    saleCutBp: change.saleCutBp ?? before.saleCutBp,
    timeZone: change.timeZone ?? before.timeZone,
    showPicks: change.showPicks ?? before.showPicks,
    overroundBp: change.overroundBp ?? before.overroundBp,
    linkAccounts: change.linkAccounts ?? before.linkAccounts,
    confirmLoosening: change.confirmLoosening ?? before.confirmLoosening,
    promptLimits: change.promptLimits ?? before.promptLimits,
    showNotices: change.showNotices ?? before.showNotices,
    membersOnly: change.membersOnly ?? before.membersOnly,
    sideBets: change.sideBets ?? before.sideBets,
    archiveEarly: change.archiveEarly ?? before.archiveEarly,
    pendingMoney: change.pendingMoney ?? before.pendingMoney,
    inPlay: inPlay ? filledInPlayRules(inPlay) : undefined,
    reviewGains: change.reviewGains ?? before.reviewGains,
    points: points ? filledPointsGame(points) : undefined,
    reviewProfit: reviewProfit ? filledProfitLimits(reviewProfit) : undefined,
    risk: risk ? filledRiskRules(risk) : undefined,
  });
}

/** Which field of these rules a book would refuse, and why. */
export function rulesFault(
  change: RulesChange,
): { readonly path: string; readonly message: string } | undefined {
  checkObject(change, "change", "rules, such as { stakeMin: 100 }");
  const {
    currency,
    welcome,
    shareBp,
    pricing,
    stakeMin = 0,
  } = changedRules(DEFAULT_RULES, change, BOOK_VERSION);
  if (!/^[A-Z]{3}$/.test(currency.code)) {
    return { path: "currency.code", message: "must be an ISO 4217 code of three capitals, such as EUR" };
  }
  const numbers = [
    ["currency.exponent", currency.exponent, EXPONENT_MAX],
    ["welcome.amount", welcome.amount, AMOUNT_MAX],
    ["shareBp", shareBp, BASIS_POINTS],
    ["stakeMin", stakeMin, AMOUNT_MAX],
    ["saleCutBp", change.saleCutBp ?? 0, SALE_CUT_BP_MAX],
    ["overroundBp", change.overroundBp ?? 0, OVERROUND_BP_MAX],
  ] as const;
  for (const [path, value, max] of numbers) {
    if (!isIntegerIn(value, 0, max)) return { path, message: `must be 0 to ${max}` };
  }
  const ofGroup =
    multipleRulesFault(change.multiples) ??
    riskRulesFault(change.risk) ??
    profitLimitsFault(change.reviewProfit) ??
    inPlayRulesFault(change.inPlay) ??
    pointsGameFault(change.points);
  if (ofGroup !== undefined) return ofGroup;
  if (change.allowance && !isIntegerIn(change.allowance.amount, 1, AMOUNT_MAX))
    return { path: "allowance.amount", message: `must be 1 to ${AMOUNT_MAX}` };
  if (change.allowance && !isIntegerIn(change.allowance.everyDays, 1, ALLOWANCE_DAYS_MAX))
    return { path: "allowance.everyDays", message: `must be 1 to ${ALLOWANCE_DAYS_MAX}` };
  const own = (["odds", "prior", "pushBp"] as const).find((field) => pricing[field] !== undefined);
  if (own !== undefined) return fault(own, "belongs to one game, not to the rules");
  if (pricing.strategy === "quoted")
    return fault("strategy", "cannot be quoted: a game is quoted by its own odds");
  return strategyNamed(pricing.strategy).fault(pricing, OUTCOMES_MIN);
}
