// When a month begins and ends in a time zone.
import assert from "node:assert/strict";
import { readZone, startOfDay } from "@quorumbook/server-kit/text";

/**
 * @param month such as 2027-08
 * @param timeZone as `zoneNamed` gives it
 */
export function monthTimes(month: string, timeZone: string): { from: number; until: number } {
  const [year = 0, number = 0] = month.split("-").map(Number);
  const zone = readZone(timeZone);
  assert(zone !== undefined, `${timeZone} is no time zone`);
  return {
    from: startOfDay(Date.UTC(year, number - 1), zone),
    until: startOfDay(Date.UTC(year, number), zone),
  };
}
