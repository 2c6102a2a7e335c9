// The periods of the club's table. The book keeps its sums by UTC day.
const DAY_MS = 86_400_000;

export type Period = "week" | "month" | "all";

/** The first day of the period as YYYY-MM-DD. A week begins on Monday. */
export function firstDayOf(period: Period, now: number): string | undefined {
  if (period === "all") return undefined;
  const today = new Date(now);
  const daysBack = period === "week" ? (today.getUTCDay() + 6) % 7 : today.getUTCDate() - 1;
  return new Date(now - daysBack * DAY_MS).toISOString().slice(0, 10);
}
