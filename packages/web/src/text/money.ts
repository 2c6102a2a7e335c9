// Money as text and back. Amounts are integers of minor units all the way: no float ever holds a fraction of one.
import { signal } from "@preact/signals";
import { AMOUNT_MAX } from "@quorumbook/betting-core";

/** ISO 4217's code for "no currency". */
const NO_CURRENCY = "XXX";

/** The book's currency; `exponent` is its number of decimals. Everything that shows money follows this signal. */
export const currency = signal({ code: NO_CURRENCY, exponent: 2 });

/** Code points of the digit 0 in Arabic, Persian, Devanagari, Bengali, Thai and Burmese. */
const ZEROS = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0x1040];

const formats = new Map<string, Intl.NumberFormat>();

/**
 * @param amount minor units, a safe integer of either sign
 * @returns `£1,234.50` in the reader's locale. It is exact: the formatter gets decimal text, not a float
 */
export function formatMoney(amount: number, options: { sign?: boolean; locale?: string } = {}): string {
  return formatFor(options.locale, options.sign ?? false).format(decimalText(amount, ".") as `${number}`);
}

/** The amount as the reader would type it into a field: `12.50` or `12,50`, without grouping or currency. */
export function editableMoney(amount: number, locale?: string): string {
  return decimalText(amount, partOf("decimal", locale) ?? ".");
}

/**
 * Reads an amount as people type or paste it: `12,5`, `£1,234.50`, `1 000,50 €`, `5,-`, or in other digits.
 *
 * @returns 1 … AMOUNT_MAX minor units, or null: too many decimals and foreign currencies are never guessed at
 */
export function parseMoney(text: string, locale?: string): number | null {
  const { exponent } = currency.value;
  const bare = withoutCurrency(plain(text), locale).replace(/^\+ ?|(?<digit>\d)[.,][-–]+$/g, "$<digit>");
  const [, whole = "", fraction = ""] = /^(\d*)(?:[.,](\d*))?$/.exec(ungrouped(bare, locale)) ?? [];
  if (fraction.length > exponent) return null;
  const amount = Number(whole + fraction.padEnd(exponent, "0"));
  return amount >= 1 && amount <= AMOUNT_MAX ? amount : null;
}

function decimalText(amount: number, point: string): string {
  const { exponent } = currency.value;
  if (exponent === 0) return String(amount);
  const digits = String(Math.abs(amount)).padStart(exponent + 1, "0");
  return `${amount < 0 ? "-" : ""}${digits.slice(0, -exponent)}${point}${digits.slice(-exponent)}`;
}

/** The text with ASCII digits and separators, and without invisible marks. */
function plain(text: string): string {
  return text
    .normalize("NFKC")
    .toUpperCase()
    .replace(/\p{Cf}/gu, "")
    .replace(/[\s'’٬]/g, " ")
    .replaceAll("٫", ".")
    .replace(/\p{Nd}/gu, (digit) => {
      const values = ZEROS.map((zero) => digit.charCodeAt(0) - zero);
      return String(values.find((value) => value >= 0 && value <= 9) ?? digit);
    })
    .trim();
}

/** Removes the book's currency from either end. A book without a currency takes any sign. */
function withoutCurrency(text: string, locale: string | undefined): string {
  const { code } = currency.value;
  if (code === NO_CURRENCY) return text.replace(/^\p{Sc} ?| ?\p{Sc}$/u, "");
  const shown = partOf("currency", locale) ?? code;
  // "US$" is also typed as "$".
  for (const name of [code, shown, `+${shown}`, /\p{Sc}/u.exec(shown)?.[0] ?? code]) {
    if (text.startsWith(name)) return text.slice(name.length).trim();
    if (text.endsWith(name)) return text.slice(0, -name.length).trim();
  }
  return text;
}

/** Removes thousands separators. `1,000` alone is a thousand only if the reader's locale writes it so. */
function ungrouped(text: string, locale: string | undefined): string {
  const separator = /^[1-9]\d{0,2}([ .,])(?:\d{2,3}\1)*\d{3}(?:(?!\1)[.,]\d*)?$/.exec(text)?.[1];
  if (separator === undefined) return text;
  const isDecimal = /^\d+[.,]\d+$/.test(text) && separator !== partOf("group", locale);
  return isDecimal ? text : text.replaceAll(separator, "");
}

function partOf(type: Intl.NumberFormatPartTypes, locale: string | undefined): string | undefined {
  const part = formatFor(locale, false)
    .formatToParts(1_000_000)
    .find((one) => one.type === type);
  return part && plain(part.value);
}

function formatFor(locale: string | undefined, sign: boolean): Intl.NumberFormat {
  const { code, exponent } = currency.value;
  const key = [locale, sign, code, exponent].join();
  const known = formats.get(key);
  if (known) return known;
  const created = new Intl.NumberFormat(locale, {
    ...(code !== NO_CURRENCY && { style: "currency", currency: code }),
    minimumFractionDigits: exponent,
    maximumFractionDigits: exponent,
    signDisplay: sign ? "exceptZero" : "auto",
  });
  formats.set(key, created);
  return created;
}
