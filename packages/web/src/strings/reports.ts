// The reports of refusals, breaks and large wins.
import { formatTime } from "../text/time.ts";

const REASONS: Readonly<Record<string, string>> = {
  stake_above_cap: "Above the maximum stake",
  stake_too_small: "Below the minimum stake",
  odds_changed: "Odds changed",
  price_changed: "Cash-out value changed",
  betting_closed: "Market suspended or closed",
  outcome_not_offered: "Selection unavailable",
  no_cash_out: "Cash out unavailable",
  bet_closed: "Bet already settled",
  not_combinable: "Selections cannot be combined",
  insufficient_balance: "Insufficient funds",
  limit_reached: "Above the customer's own limit",
  excluded: "Customer excluded",
};

export const reports = {
  title: "Reports",
  refusals: {
    title: "Rejected bets and cash-outs",
    period: "Rejected in the last",
    periods: [
      { value: "1", text: "24 hours" },
      { value: "7", text: "7 days" },
      { value: "31", text: "31 days" },
    ],
    since: (time: string) => `Data since ${formatTime(time)}.`,
    none: (time: string) => `No rejections since ${formatTime(time)}.`,
    why: "Reason",
    reason: (code: string, hasWaited: boolean) =>
      `${REASONS[code] ?? code.replaceAll("_", " ")}${hasWaited ? " during the in-play delay" : ""}`,
    kind: "Type",
    kinds: { single: "Singles", multiple: "Accumulators", cashOut: "Cash-outs" },
    count: "Rejected",
    share: "Rejection rate",
  },
  breaks: "Active exclusions",
  noBreaks: "No customers are excluded.",
  setBy: { own: "Customer", staff: "Staff", register: "Exclusion register" },
  untilReturn: (time: string) => `${formatTime(time)}, then until the customer asks to return`,
  largeWins: "Large wins",
  noWins: "No wins of that size in this period.",
  kind: "Bet type",
  kinds: [
    { value: "bets", text: "Singles" },
    { value: "multiples", text: "Accumulators" },
  ],
  period: "Placed in the last",
  periods: [
    { value: "7", text: "Week" },
    { value: "31", text: "Month" },
    { value: "366", text: "Year" },
  ],
  min: "Minimum win",
  columns: {
    customer: "Customer",
    by: "Set by",
    since: "Since",
    until: "Until",
    bet: "Bet",
    placed: "Placed",
    stake: "Stake",
    payout: "Paid",
  },
} as const;
