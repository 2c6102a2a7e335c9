// When a goal fell, as a trader types it: a time, or the seconds before its report.
import { InvalidArgumentError } from "commander";
import { readTime } from "./typed-values.ts";

export function readFell(text: string): string | number {
  if (/^\d{1,5} ?s?$/.test(text)) return Number.parseInt(text, 10);
  if (/^\d{4}-\d\d-\d\d./.test(text)) return readTime(text);
  throw new InvalidArgumentError("Must be seconds such as 12s, or a time such as 2027-08-14T14:23:05Z.");
}

export function fellAtOf(fell: string | number, reportedAt: number): string {
  return typeof fell === "string" ? fell : new Date(reportedAt - fell * 1000).toISOString();
}
