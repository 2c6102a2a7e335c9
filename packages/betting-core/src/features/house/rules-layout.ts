// The bytes of the rules. `openBook` and `setRules` carry the same fields, but for the currency and the reason.

import {
  added,
  fieldsOf,
  flag,
  type Layout,
  money,
  needsOf,
  number,
  oneOf,
  optional,
  word,
} from "../../base/bytes/layout.ts";
import type {
  Allowance,
  InPlayRules,
  MultipleRules,
  PointsGame,
  ProfitLimits,
  RiskRules,
  Rules,
} from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import { pricingLayout } from "../../pricing/pricing-layout.ts";

/** The rules that version 2 wrote first. */
export const FIRST_RULES = {
  welcome: optional(fieldsOf<Rules["welcome"]>({ amount: money, stakeFirst: flag })),
  shareBp: optional(number),
  pricing: optional(pricingLayout),
};

/** A rule that null ends. */
export function orNull<Rule>(layout: Layout<Rule>): Layout<Rule | null> {
  const rule = optional(layout);
  return {
    write: (to, value) => rule.write(to, value ?? undefined),
    read: (from) => rule.read(from) ?? null,
    needs: (value) => needsOf(rule, value ?? undefined),
  };
}

/** The rules that come last in both commands. A new rule is `added` here. */
export const LAST_RULES = {
  stakeMin: optional(money),
  multiples: added(
    3,
    fieldsOf<Partial<MultipleRules>>({
      payoutMax: optional(number),
      loadFactor: optional(number),
      builderCutBp: optional(number),
    }),
  ),
  verifiedOnly: added(3, flag),
  table: added(3, flag),
  payments: added(3, oneOf(["self", "cashier", "none"], { self: 3, cashier: 3, none: 3 })),
  allowance: added(3, orNull(fieldsOf<Allowance>({ amount: money, everyDays: number }))),
  holdSaleGains: added(SINCE.purses, flag),
  saleCutBp: added(SINCE.salesByWorth, number),
  refuseGuessedPrices: added(SINCE.checkedPrices, flag),
  refuseImplausibleOdds: added(SINCE.checkedPrices, flag),
  payoutsByClaim: added(SINCE.claims, flag),
  confirmResults: added(
    SINCE.confirmedStarts,
    oneOf(["oneSource", "twoSources", "person"], { oneSource: 4, twoSources: 4, person: 4 }),
  ),
  timeZone: added(SINCE.seasons, word),
  showPicks: added(SINCE.seasons, flag),
  overroundBp: added(SINCE.seasons, number),
  linkAccounts: added(SINCE.persons, flag),
  confirmLoosening: added(SINCE.persons, flag),
  promptLimits: added(SINCE.persons, flag),
  showNotices: added(SINCE.persons, flag),
  pendingMoney: added(SINCE.pendingMoney, flag),
  inPlay: added(
    SINCE.lagAndCards,
    orNull(fieldsOf<Partial<InPlayRules>>({ feedLagMs: optional(number), handLagMs: optional(number) })),
  ),
  reviewGains: added(SINCE.pendingMoney, flag),
  points: added(
    SINCE.points,
    orNull(
      fieldsOf<Partial<PointsGame>>({
        pick: optional(oneOf(["result", "score"], { result: SINCE.points, score: SINCE.points })),
        cap: optional(number),
        unpriced: optional(number),
        exact: optional(number),
        difference: optional(number),
        winner: optional(number),
        through: optional(number),
        question: optional(number),
        joker: optional(flag),
        openDays: optional(number),
        tiesByRounds: added(SINCE.adjustedPoints, flag),
      }),
    ),
  ),
  risk: added(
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
  membersOnly: added(SINCE.membership, flag),
  reviewProfit: added(
    SINCE.paymentReviews,
    orNull(fieldsOf<Partial<ProfitLimits>>({ personMax: optional(number), weekMax: optional(number) })),
  ),
  sideBets: added(SINCE.sideBets, flag),
  archiveEarly: added(SINCE.earlyArchive, flag),
};
