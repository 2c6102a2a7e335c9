// Today, and the reports of turnover and result.
import { sportNames } from "@quorumbook/betting-core/internal";
import { formatMoney } from "../text/money.ts";
import { formatCount } from "../text/number.ts";
import { formatTime } from "../text/time.ts";

const ALL_MULTIPLES = "Accumulators";
const OWN_ROW = "Accumulators can span several matches, so they have a row of their own.";

const groups: Readonly<Record<string, string>> = {
  ...sportNames("en"),
  multiples: ALL_MULTIPLES,
  otherGames: "Markets without a match",
  single: "Singles",
  accumulator: "Accumulators",
  system: "System bets",
  builder: "Bet builders",
  eachWay: "Each-way singles",
};

export const business = {
  counting: (percent: number) => `Adding up the ledger: ${percent} %`,
  waiting: "Waiting until a large result is written to the ledger",
  figures: {
    bets: "Bets",
    turnover: "Turnover",
    settled: "Settled stakes",
    result: "Result",
    hold: "Hold",
    netDeposits: "Net deposits",
    customers: "Active customers",
  },

  today: "Today",
  liability: "Open liability",
  notes: {
    bets: (count: number) => `staked in ${formatCount(count)} ${count === 1 ? "bet" : "bets"}`,
    hold: (hold: string, settled: number) => `${hold} hold on ${formatMoney(settled)}`,
    noneSettled: "no stakes settled yet",
    liability: "every market at its worst",
    payments: (paidIn: number, out: number) => `${formatMoney(paidIn)} in, ${formatMoney(out)}\u00a0out`,
    yesterday: (count: number) => `${formatCount(count)} yesterday`,
  },
  liabilities: "Largest liabilities",
  noLiability: "The house cannot lose on the open bets.",
  otherMarkets: "All other singles",
  allMultiples: ALL_MULTIPLES,
  recent: "The last 30 days",
  allDays: "See the figures",

  report: "Turnover and result",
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
  from: "First day",
  to: "Last day",
  noRows: "No bet was placed or settled in this period.",
  someRows: (shown: string, total: string) =>
    `These are the first ${shown} of ${total} rows. The CSV file has them all.`,
  deleted: (until: string) =>
    `The records until ${formatTime(until)} were deleted, so they are missing here.`,
  howTitle: "How this report counts",
  how: (timeZone: string) => [
    `Days begin at midnight in the time zone ${timeZone}. Archived days are included.`,
    "Turnover is the stakes of all bets, on the day they were placed.",
    "Settled stakes count on the day of their result or cash-out. A stake that is simply returned does not count.",
    "The result is the house's: settled stakes less payouts. Hold is the result as a share of the settled stakes.",
    "A correction counts on the day it is made, so a past day never changes. Gifts, credits and write-offs are left out.",
  ],
  howBy: {
    day: "A customer is active on a day when they place a bet. A withdrawal counts from its request.",
    sport: OWN_ROW,
    competition: OWN_ROW,
    match: OWN_ROW,
    type: "A bet with several legs is an accumulator or a system bet, even if it is each-way or includes a bet builder.",
    customer: "A negative result means that the customer has won. A withdrawal counts from its request.",
  },
} as const;
