// Days and weeks by the calendar of a time zone.
import { zoneNamed } from "@quorumbook/server-kit/text";
import { DAY_MS, dayToWire } from "../profit-by-day/days.ts";

/** Returns a function that gives a time's day, counted from 1970-01-01. An unknown zone counts as UTC. */
export function dayReader(zone = "UTC"): (at: number) => number {
  const dates = new Intl.DateTimeFormat("en-US", { timeZone: zoneNamed(zone) ?? "UTC" });
  const days = new Map<number, number>();
  return (at) => {
    if (!days.has(at)) {
      const [month = 1, day, year = 0] = dates.format(at).split("/").map(Number);
      days.set(at, Date.UTC(year, month - 1, day) / DAY_MS);
    }
    return days.get(at) as number;
  };
}

/** Returns a function that gives the Monday of a time's week, such as `2027-08-09`. */
export function weekReader(zone?: string): (at: number) => string {
  const dayOf = dayReader(zone);
  return (at) => dayToWire(dayOf(at) - ((new Date(dayOf(at) * DAY_MS).getUTCDay() + 6) % 7));
}
