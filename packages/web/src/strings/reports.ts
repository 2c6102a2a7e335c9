// The reports of breaks and large wins.
import { formatTime } from "../text/time.ts";

export const reports = {
  title: "Reports",
  breaks: "Exclusions that hold now",
  noBreaks: "Nobody is excluded.",
  setBy: { own: "The customer", staff: "Staff", register: "A register" },
  untilReturn: (time: string) => `${formatTime(time)}, and until the customer asks to return`,
  largeWins: "Large wins",
  noWins: "No bet of this period has won that much.",
  kind: "Kind of bet",
  kinds: [
    { value: "bets", text: "Singles" },
    { value: "multiples", text: "Accumulators" },
  ],
  period: "Placed within",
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
