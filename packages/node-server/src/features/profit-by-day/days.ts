// Days on the wire are UTC dates. The book counts them from 1970.
import { invalidField } from "../../contract/invalid-field.ts";

export const DAY_MS = 86_400_000;

export function spanOf(query: { readonly from?: string; readonly to?: string }): {
  from: number | undefined;
  to: number | undefined;
} {
  const from = query.from === undefined ? undefined : Math.floor(wireDay(query.from, "/from"));
  const to = query.to === undefined ? undefined : Math.ceil(wireDay(query.to, "/to"));
  if (from !== undefined && to !== undefined && to < from)
    throw invalidField("/to", "must not be before from");
  return { from, to };
}

/** Returns the days since 1970. A time of day counts as a fraction, so that a span takes in the whole day. */
function wireDay(text: string, path: string): number {
  const date = /^(\d{4}-\d\d-\d\d)(T[\d:.]+(Z|[+-]\d\d:\d\d))?$/.exec(text)?.[1] ?? "";
  const isReal =
    Date.parse(text) >= 0 && Date.parse(date) >= 0 && dayToWire(Date.parse(date) / DAY_MS) === date;
  if (!isReal) throw invalidField(path, "must be a date such as 2027-08-14");
  return Date.parse(text) / DAY_MS;
}

export function dayToWire(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10);
}
