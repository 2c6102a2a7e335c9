// Days are dates such as 2027-08-14. They are days of the book, so the reader's time zone must not shift them.

const DAY_MS = 86_400_000;

export interface Period {
  readonly from: string;
  readonly to: string;
}

export function dayIn(timeZone: string, at: number): string {
  // Swedish dates are written as in ISO 8601.
  return new Intl.DateTimeFormat("sv", { timeZone }).format(at);
}

function later(day: string, days: number): string {
  return new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
}

export function usualPeriods(today: string) {
  const month = `${today.slice(0, 8)}01`;
  const before = later(month, -1);
  return {
    today: { from: today, to: today },
    week: { from: later(today, -6), to: today },
    recent: { from: later(today, -29), to: today },
    month: { from: month, to: today },
    lastMonth: { from: `${before.slice(0, 8)}01`, to: before },
    year: { from: `${today.slice(0, 5)}01-01`, to: today },
  } satisfies Record<string, Period>;
}

export function lengthOf({ from, to }: Period): number {
  return (Date.parse(to) - Date.parse(from)) / DAY_MS + 1;
}

export function daysOf(period: Period): string[] {
  return Array.from({ length: lengthOf(period) }, (_, place) => later(period.from, place));
}

const SHORT = { day: "numeric", month: "short", timeZone: "UTC" } as const;
const formats = {
  short: new Intl.DateTimeFormat(undefined, SHORT),
  long: new Intl.DateTimeFormat(undefined, { ...SHORT, weekday: "short", year: "numeric" }),
};

export function dayName(day: string, length: keyof typeof formats): string {
  return formats[length].format(Date.parse(day));
}
