// When a month begins and ends in a time zone.
import { dayReader } from "../club/weeks.ts";
import { DAY_MS } from "../profit-by-day/days.ts";

/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;

/** @param month such as 2027-08 */
export function monthTimes(month: string, timeZone: string): { from: number; until: number } {
  const [year = 0, number = 0] = month.split("-").map(Number);
  const dayOf = dayReader(timeZone);
  const startOf = (midnightInUtc: number): number => {
    let at = midnightInUtc - DAY_MS;
    while (dayOf(at) < midnightInUtc / DAY_MS) at += QUARTER_HOUR_MS;
    return at;
  };
  return { from: startOf(Date.UTC(year, number - 1)), until: startOf(Date.UTC(year, number)) };
}
