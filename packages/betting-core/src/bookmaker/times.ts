// Dates and the clock. No other file of the book knows either.

import { wrong } from "../kernel/base/arguments.ts";

/** The start of a match that has none yet: the first day of the year 9999. */
export const NO_START = 253_370_764_800_000;

const WITH_ZONE = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

export function wallClock(): number {
  return Date.now();
}

declare const performance: { now(): number };

/** Milliseconds that no setting of the wall clock can move. Node and every browser have them. */
export function steadyClock(): number {
  return performance.now();
}

declare function setTimeout(callback: () => void, ms: number): unknown;

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, ms));
}

export function dateOf(milliseconds: number): Date {
  return new Date(milliseconds);
}

/** Reads a time. A text needs its zone, because it would otherwise mean another time on each machine. */
export function moment(value: unknown, name: string): number {
  const day = typeof value === "string" ? WITH_ZONE.exec(value)?.[1] : undefined;
  // The parser would take the 30th of February for a day in March.
  const isText = day !== undefined && new Date(day).toJSON()?.startsWith(day);
  const time = value instanceof Date || isText ? new Date(value as Date | string).getTime() : Number.NaN;
  if (time >= 0 && time < NO_START) return time;
  throw wrong(name, 'a valid Date, or a time with its zone, such as "2030-05-01T15:00Z"', value);
}
