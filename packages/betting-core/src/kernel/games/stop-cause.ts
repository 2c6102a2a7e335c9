/** What can keep a market from taking bets. docs/reference/stops.md says who ends each. */
export const STOP_CAUSES = [
  "staff",
  "nonRunner",
  "freeze",
  "restore",
  "silentFeed",
  "feed",
  "emergency",
  "disputedStart",
  "decided",
  "request",
  "sureWin",
  "noPrices",
  "oldPrices",
] as const;

/** Why a market is suspended. This is an open list. */
export type StopCause = (typeof STOP_CAUSES)[number];
