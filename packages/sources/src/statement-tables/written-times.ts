// Finds the dates and times in a line of a statement.
import { DAY_MS, findDate, momentOf, readZone, startOfDay, type Zone } from "@quorumbook/server-kit/text";

const HOUR_MS = 3_600_000;
const LINE_LENGTH_MAX = 400;
const TIME = /^(?:T|,? +)(\d\d?):(\d\d)(?::(\d\d(?:\.\d+)?))?(?: ?([ap])m\b)?/i;
/** A minus may also join two dates, so an offset must not go on like a date. */
const OFFSET = /^(?:Z\b| ?[+-]\d\d:\d\d|\+\d{4}| ?-[01]\d[03]0(?![\d./-]))/;
const ZONE_NAME = /^ \(?([a-z][\w/+:-]*)\)?/i;

export interface WrittenTime {
  /** The text between the date before it and this one. */
  readonly label: string;
  /** The time on the clock, counted as if it were UTC. */
  readonly wall: number;
  readonly hasTime: boolean;
  readonly zone: Zone | undefined;
}

/** @param isMonthFirst how to read a date such as 01/02/2027. A date that the calendar lacks is left out */
export function timesIn(line: string, isMonthFirst = false): WrittenTime[] {
  const text = line.slice(0, LINE_LENGTH_MAX);
  const times: WrittenTime[] = [];
  let read = 0;
  for (const { index } of text.matchAll(/[\p{L}\d]+/gu)) {
    const date = index < read ? undefined : findDate(text.slice(index));
    if (date === undefined) continue;
    const swaps = isMonthFirst && date.isOrderOpen && !date.text.includes(".");
    const [month, day] = swaps ? [date.day, date.month] : [date.month, date.day];
    const midnight = Date.UTC(date.year, month - 1, day);
    // An account's number may look like a date too.
    if (month > 12 || new Date(midnight).getUTCMonth() !== month - 1 || !/^20\d\d$/.test(`${date.year}`))
      continue;
    const [clock = "", hour = 0, minute = 0, second = 0, half] = TIME.exec(date.rest) ?? [];
    const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
    const rest = date.rest.slice(clock.length);
    const [written = "", name = written.trim()] = OFFSET.exec(rest) ?? ZONE_NAME.exec(rest) ?? [];
    const zone = readZone(name, { isAmongWords: true });
    const wall = midnight + hours * HOUR_MS + Math.round((Number(minute) * 60 + Number(second)) * 1_000);
    times.push({ label: text.slice(read, index), wall, hasTime: clock !== "", zone });
    read = text.length - rest.length + (zone === undefined ? 0 : written.length);
  }
  return times;
}

/** @param zone for a time that has none of its own */
export function startOf({ wall, zone: own }: Pick<WrittenTime, "wall" | "zone">, zone: Zone): number {
  if (wall % DAY_MS === 0) return startOfDay(wall, own ?? zone);
  return momentOf(wall, own ?? zone) ?? momentOf(wall + HOUR_MS, own ?? zone) ?? wall;
}

/** A date without a time lasts until the next day begins. */
export function endOf(time: WrittenTime, zone: Zone): number {
  return startOf({ ...time, wall: time.wall + (time.hasTime ? 0 : DAY_MS) }, zone);
}
