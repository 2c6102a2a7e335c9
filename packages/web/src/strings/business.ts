// Today, and the reports of turnover and result.
import { sportNames } from "@quorumbook/betting-core/internal";
import { formatMoney } from "../text/money.ts";
import { formatCount } from "../text/number.ts";
import { formatTime } from "../text/time.ts";

const ALL_MULTIPLES = "Accumulators";
const OWN_ROW = "Accumulators can span several matches, so they are listed separately.";

const groups: Readonly<Record<string, string>> = {
  ...sportNames("en"),
  multiples: ALL_MULTIPLES,
  otherGames: "Standalone markets",
  single: "Singles",
  accumulator: "Accumulators",
  system: "System bets",
  builder: "Bet builders",
  eachWay: "Each-way singles",
};

export const business = {
  counting: (percent: number) => `Calculating totals: ${percent}%`,
  waiting: "Waiting for a large settlement to finish",
  figures: {
    bets: "Bets",
    turnover: "Turnover",
    settled: "Settled stakes",
    result: "Gross win",
    hold: "Hold",
    netDeposits: "Net deposits",
    customers: "Active customers",
  },

  today: "Today",
  liability: "Open liability",
  notes: {
    bets: (count: number) => `staked across ${formatCount(count)} ${count === 1 ? "bet" : "bets"}`,
    hold: (hold: string, settled: number) => `${hold} hold on ${formatMoney(settled)}`,
    noneSettled: "no stakes settled yet",
    liability: "worst case across all markets",
    payments: (paidIn: number, out: number) => `${formatMoney(paidIn)} in, ${formatMoney(out)}\u00a0out`,
    yesterday: (count: number) => `${formatCount(count)} yesterday`,
  },
  liabilities: "Largest liabilities",
  noLiability: "No liability on open bets.",
  otherMarkets: "All other singles",
  allMultiples: ALL_MULTIPLES,
  recent: "Last 30 days",
  allDays: "View report",

  report: "Turnover and gross win",
  groupBy: "Group by",
  groupings: {
    day: "Day",
    sport: "Sport",
    competition: "Competition",
    match: "Match",
    type: "Bet type",
    customer: "Customer",
  },
  groups,
  period: "Period",
  periods: {
    today: "Today",
    week: "Last 7 days",
    recent: "Last 30 days",
    month: "This month",
    lastMonth: "Last month",
    year: "This year",
  },
  otherPeriod: "Custom",
  from: "Start date",
  to: "End date",
  noRows: "No bets were placed or settled in this period.",
  someRows: (shown: string, total: string) =>
    `Showing the first ${shown} of ${total} rows. Export as CSV to see them all.`,
  deleted: (until: string) => `Records up to ${formatTime(until)} have been deleted and are not included.`,
  howTitle: "How this report is calculated",
  how: (timeZone: string) => [
    `Days start at midnight (${timeZone}). Archived days are included.`,
    "Turnover is the total staked, counted on the day each bet was placed.",
    "Settled stakes count on the day of settlement or cash-out. Refunded stakes are excluded.",
    "Gross win is settled stakes minus payouts. Hold is gross win as a percentage of settled stakes.",
    "Corrections count on the day they are made, so figures for past days never change. Bonuses, credits and write-offs are excluded.",
  ],
  howBy: {
    day: "A customer counts as active on any day they place a bet. Withdrawals count when requested.",
    sport: OWN_ROW,
    competition: OWN_ROW,
    match: OWN_ROW,
    type: "A bet with several legs is an accumulator or a system bet, even if it is each-way or includes a bet builder.",
    customer: "A negative gross win means the customer is in profit. Withdrawals count when requested.",
  },
} as const;
