// The options that `report` and `close-month` share.
import { InvalidArgumentError } from "commander";

export const LOCALE = [
  "--locale <language>",
  "your spreadsheet's language, such as de (default: this machine's)",
  readLocale,
] as const;

export function ownLocale(): string {
  return new Intl.NumberFormat().resolvedOptions().locale;
}

export function readTimeZone(timeZone: string): string {
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch {
    throw new InvalidArgumentError("Must be a time zone such as UTC or Europe/Rome.");
  }
}

function readLocale(text: string): string {
  const tag = /^[a-z]{2,3}([-_][a-z]{2})?(?=$|\.)/i.exec(text)?.[0].replace("_", "-");
  const [locale] = Intl.NumberFormat.supportedLocalesOf(tag ?? []);
  if (locale === undefined) throw new InvalidArgumentError("Must be a language such as en, de or it-CH.");
  return locale;
}
