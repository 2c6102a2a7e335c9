// The options that `report` and `close-month` share.
import { zoneNamed } from "@quorumbook/server-kit/text";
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
  if (zoneNamed(timeZone) === undefined)
    throw new InvalidArgumentError("Must be a time zone such as UTC or Europe/Rome.");
  return timeZone;
}

/** The zone's own name, after a warning if the given one is ambiguous. */
export function zoneUsed(timeZone: string, output: Pick<Output, "progress">): string {
  warnOfZone(timeZone, output);
  return zoneNamed(timeZone) ?? timeZone;
}

function readLocale(text: string): string {
  const tag = /^[a-z]{2,3}([-_][a-z]{2})?(?=$|\.)/i.exec(text)?.[0].replace("_", "-");
  const [locale] = Intl.NumberFormat.supportedLocalesOf(tag ?? []);
  if (locale === undefined) throw new InvalidArgumentError("Must be a language such as en, de or it-CH.");
  return locale;
}
