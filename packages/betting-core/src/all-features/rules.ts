// The rules of the house: those of the kernel and of all features.

import { archiveEarly, type WithArchiveRules } from "../features/archive/rules.ts";
import { saleCutBp, saleCutOf, type WithCashOutRules } from "../features/cash-outs/rules.ts";
import {
  type Allowance,
  allowance,
  membersOnly,
  showPicks,
  table,
  type WithClubRules,
} from "../features/club/rules.ts";
import { verifiedOnly, type WithCustomerRules } from "../features/customers/rules.ts";
import { confirmResults, overroundBp, type WithFeedRules } from "../features/feeds/rules.ts";
import { refuseGuessedPrices, type WithFixtureRules } from "../features/fixtures/rules.ts";
import { inPlay, type InPlayRules, showNotices, type WithInPlayRules } from "../features/in-play/rules.ts";
import { confirmLoosening, promptLimits, type WithLimitRules } from "../features/limits/rules.ts";
import { oddsLadder, type WithLadderRules } from "../features/matches/odds-ladder.ts";
import {
  type MultipleRules,
  multipleRulesOf,
  multiples,
  type WithMultipleRules,
} from "../features/multiples/rules.ts";
import { finalWithdrawals, payoutsByClaim, type WithCashierRules } from "../features/payments/rules.ts";
import { linkAccountsRule, type WithPersonRules } from "../features/persons/rules.ts";
import { points, type PointsGame, sideBets, type WithPointsRules } from "../features/points/rules.ts";
import { holdSaleGains, pendingMoney, reviewGains, type WithPurseRules } from "../features/purses/rules.ts";
import { timeZone, type WithReportRules } from "../features/results/rules.ts";
import { type ProfitLimits, reviewProfit, type WithReviewRules } from "../features/reviews/rules.ts";
import { risk, type RiskRules, type WithRiskRules } from "../features/risk/rules.ts";
import type { Changed } from "../kernel/apply/answers.ts";
import { checkObject } from "../kernel/base/arguments.ts";
import type { Pricing } from "../kernel/base/values.ts";
import { SINCE } from "../kernel/base/versions.ts";
import { openBookWith, type Opening } from "../kernel/house/open-book.ts";
import { RuleList } from "../kernel/house/rule-list.ts";
import {
  currency,
  type KernelRules,
  payments,
  pricing,
  refuseImplausibleOdds,
  rulesOf,
  shareBp,
  stakeMin,
  welcome,
} from "../kernel/house/rules.ts";
import { DEFAULT_RULES } from "../kernel/pricing/default-pricing.ts";
import type { BookState } from "./book-state.ts";
import type { Declaration } from "./declared.ts";
import { site, siteRulesFault, type WithSiteRules } from "../features/site-book/rules.ts";
import { invalid } from "../kernel/base/rejected.ts";

/** The rules of a book. */
export interface Rules
  extends KernelRules,
    WithMultipleRules,
    WithCustomerRules,
    WithClubRules,
    WithReportRules,
    WithPurseRules,
    WithCashOutRules,
    WithFixtureRules,
    WithFeedRules,
    WithCashierRules,
    WithPersonRules,
    WithLimitRules,
    WithInPlayRules,
    WithPointsRules,
    WithRiskRules,
    WithReviewRules,
    WithArchiveRules,
    WithLadderRules,
    WithSiteRules {}

/** Rules to replace, each as a whole. What `pricing`, `multiples`, `risk`, `inPlay` and `points` leave out has its default. */
export type RulesChange = Partial<
  Omit<Rules, "pricing" | "multiples" | "allowance" | "risk" | "inPlay" | "points" | "reviewProfit">
> & {
  /** Null chooses the game for money. */
  readonly points?: Partial<PointsGame> | null;
  /** Null ends the allowance. */
  readonly allowance?: Allowance | null;
  readonly pricing?: Partial<Pricing>;
  readonly multiples?: Partial<MultipleRules>;
  /** Null ends the rule. */
  readonly risk?: Partial<RiskRules> | null;
  /** Null ends the rule. */
  readonly inPlay?: Partial<InPlayRules> | null;
  /** Null ends the rule. A number that is left out has its default. */
  readonly reviewProfit?: Partial<ProfitLimits> | null;
};

/** The rules that hold, and the version of the book. */
export interface RulesView extends Rules {
  readonly version: number;
}

/** A new rule is appended to the first list. The other two have the orders in which versions 2 to 6 hash and check their rules. */
export const RULES: RuleList<Rules, RulesChange> = new RuleList<Rules, RulesChange>(
  {
    currency,
    welcome,
    shareBp,
    pricing,
    stakeMin,
    multiples,
    verifiedOnly,
    table,
    payments,
    allowance,
    holdSaleGains,
    saleCutBp,
    refuseGuessedPrices,
    refuseImplausibleOdds,
    payoutsByClaim,
    confirmResults,
    timeZone,
    showPicks,
    overroundBp,
    linkAccounts: linkAccountsRule,
    confirmLoosening,
    promptLimits,
    showNotices,
    pendingMoney,
    inPlay,
    reviewGains,
    points,
    risk,
    membersOnly,
    reviewProfit,
    sideBets,
    archiveEarly,
    oddsLadder,
    finalWithdrawals,
    site,
  },
  [
    "currency",
    "welcome",
    "shareBp",
    "pricing",
    "stakeMin",
    "multiples",
    "verifiedOnly",
    "table",
    "payments",
    "allowance",
    "refuseGuessedPrices",
    "refuseImplausibleOdds",
    "holdSaleGains",
    "payoutsByClaim",
    "confirmResults",
    "saleCutBp",
    "timeZone",
    "showPicks",
    "overroundBp",
    "linkAccounts",
    "confirmLoosening",
    "promptLimits",
    "showNotices",
    "membersOnly",
    "sideBets",
    "archiveEarly",
    "pendingMoney",
    "inPlay",
    "reviewGains",
    "points",
    "reviewProfit",
    "risk",
  ],
  [
    "currency",
    "welcome",
    "shareBp",
    "stakeMin",
    "saleCutBp",
    "overroundBp",
    "multiples",
    "risk",
    "reviewProfit",
    "inPlay",
    "points",
    "allowance",
    "pricing",
  ],
);

export function rulesView(state: BookState): RulesView {
  return {
    version: state.version,
    ...rulesOf(state),
    ...(state.version >= SINCE.multiples && { multiples: multipleRulesOf(state) }),
    ...(state.version >= SINCE.salesByWorth && { saleCutBp: saleCutOf(state) }),
  };
}

/** Which field of these rules a book would refuse, and why. */
export function rulesFault(
  change: RulesChange,
): { readonly path: string; readonly message: string } | undefined {
  checkObject(change, "change", "rules, such as { stakeMin: 100 }");
  return RULES.faultOf(change);
}

/** Opens the book: money and rules that all replicas must share. The first one counts, later ones do nothing. */
export interface OpenBook extends Opening<RulesChange> {}

const opening: Declaration<OpenBook, Changed> = openBookWith(RULES);

export const openBook: Declaration<OpenBook, Changed> = {
  ...opening,
  decide(state, command) {
    const wrong = state.counters.opened ? undefined : siteRulesFault(command.rules ?? {});
    return wrong ? invalid(`rules.${wrong.path}`, wrong.message) : opening.decide(state, command);
  },
};

/** The rules of a new book, as far as its configuration leaves them out. */
export const RULES_BY_DEFAULT: Rules = DEFAULT_RULES;
