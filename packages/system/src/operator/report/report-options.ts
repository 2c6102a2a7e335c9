// The options that `report` and `close-month` share.
import { InvalidArgumentError } from "commander";
import type { Output } from "../lib/output.ts";
import { warnOfZone } from "../lib/warn-of-zone.ts";

export const LOCALE = [
  "--locale <language>",
  "your spreadsheet's language, such as de (default: this machine's)",
  readLocale,
] as const;

export function ownLocale(): string {
  return new Intl.NumberFormat().resolvedOptions().locale;
}

/** Keeps the name as it was typed, so that `zoneUsed` can warn of an ambiguous one. */
export function readTimeZone(timeZone: string): string {
  try {
    resolved(timeZone);
    return timeZone;
  } catch {
    throw new InvalidArgumentError("Must be a time zone such as UTC or Europe/Rome.");
  }
}

/** The zone's own name, after a warning if the given one is ambiguous. */
export function zoneUsed(timeZone: string, output: Pick<Output, "progress">): string {
  warnOfZone(timeZone, output);
  return resolved(timeZone);
}

function resolved(timeZone: string): string {
  return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
}

function readLocale(text: string): string {
  const tag = /^[a-z]{2,3}([-_][a-z]{2})?(?=$|\.)/i.exec(text)?.[0].replace("_", "-");
  const [locale] = Intl.NumberFormat.supportedLocalesOf(tag ?? []);
  if (locale === undefined) throw new InvalidArgumentError("Must be a language such as en, de or it-CH.");
  return locale;
}
