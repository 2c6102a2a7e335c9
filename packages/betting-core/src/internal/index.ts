// What only Quorumbook's own packages need of the book: re-exports only. The package `quorumbook` does not publish this
// entry, so a name here may change in any release. Each name in `../index.ts` is a promise to users.

export { handoverText } from "../features/receipts/retired-keys.ts";
export { SINCE } from "../base/versions.ts";
/** Without the checks of the public one, for commands that the compiler has checked. */
export { encodeCommand } from "../dispatch/command-codec.ts";
export type { MarketTab } from "../markets/market-declaration.ts";
export { marketNamed, MARKETS } from "../markets/market-types.ts";
export { SPORT, sportAtVersion, sportNames } from "../markets/sport.ts";
export { implausibleOdds } from "../markets/implausible-odds.ts";
export { GUESSED_OVERROUND_BP, isGuessed } from "../match-model/fixture-model.ts";
export { canAllowFor, lowestQuotes } from "../match-model/red-card.ts";
export { placesOf } from "../markets/market-kind.ts";
export { competitionKeyOf, seasonOf, teamKeyOf } from "../markets/name-keys.ts";
export { isOnlyPlaceholder, isPlaceholder } from "../markets/placeholders.ts";
export { RATING_POINTS_MAX, RATINGS_MAX } from "../features/ratings/rate-teams.ts";
export { REQUEST_LENGTH_MAX } from "../features/inbox/ask-approval.ts";
export { filledPointsGame } from "../features/house/points-rules.ts";
export { OFFERS_MAX } from "../features/points/open-round.ts";
export { NO_ROUND } from "../state/tables/picks-tables.ts";
export { isShortName } from "../features/teams/looks.ts";
export { DROPPED_MAX } from "../features/restores/name-book.ts";
export { AFTER_RESTORE } from "../features/restores/restore-sweep.ts";
export { FINAL_AFTER_MS } from "../features/payments/payments-table.ts";
export type { Fault } from "../features/freezes/failed-work.ts";
export { setFault } from "../set-fault.ts";
export { referenceFault } from "../features/payments/references-table.ts";
export { COMMAND_TYPES } from "../dispatch/declared.ts";
export { APPROVED_CUSTOMERS_MAX } from "../features/accounts/older-gain-rules/approve-gains.ts";
export { filledProfitLimits, loosensProfitLimits } from "../features/house/profit-limits.ts";
export { REVIEWS_MAX } from "../features/reviews/approve-profit.ts";
export { isNewFailure } from "../features/reviews/failed-deposits.ts";
export { FEED_ACCOUNTS_MAX } from "../features/hands/watch-gains.ts";
export { changedGuards, needsTwo, stricterGuards, weakerGuards } from "../features/guards/guards.ts";
export { movingPricing } from "../pricing/moving-pricing.ts";
export {
  adoptionOf,
  type LackingRule,
  lackingRules,
  RECOMMENDED_RULES,
} from "../features/house/recommended-rules.ts";
export { defaultLimitOf } from "../features/house/rules.ts";
export { acceptedFrom } from "../state/tables/match-waits.ts";
export { oneSidedFault } from "../markets/possible-scores.ts";
export { disguise } from "../disguise/disguise.ts";
export type { SportLanguage } from "../markets/sport-declaration.ts";
export { bettingReport } from "../queries/daybook/betting-report.ts";
export { customerList } from "../queries/daybook/customer-list.ts";
export { type Counting, Daybook } from "../queries/daybook/daybook.ts";
export { noFigures } from "../queries/daybook/figures.ts";
export { largestLiabilities } from "../queries/daybook/liabilities.ts";
export type { Place } from "../queries/daybook/sorted-page.ts";
export { ADJUSTED_MEMBERS_MAX, ADJUSTED_POINTS_MAX } from "../features/points/adjust-points.ts";
export { TENTHS } from "../features/points/score-pick.ts";
export { STAGES } from "../markets/stage.ts";
export { unwrittenBets } from "../queries/unwritten-bets.ts";
export { recentCounts } from "../queries/recent-counts.ts";
