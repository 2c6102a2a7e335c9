import { readDecimal } from "@quorumbook/server-kit/text";

/** Decimal odds for American ones: +150 is 2.5, and -200 is 1.5. */
export function fromAmerican(price: number): number | undefined {
  if (price >= 100) return 1 + price / 100;
  return price <= -100 ? 1 - 100 / price : undefined;
}

/**
 * Reads `1.95`, `5/2`, `evens`, `+150` or `-110` as decimal odds. A dash is null: not offered.
 *
 * @param separator of the table that holds it: `1,95` is a number unless that is a comma
 * @returns undefined for any other text
 */
export function readOdds(text: string, separator?: string): number | null | undefined {
  if (/^[-–—]$/.test(text)) return null;
  if (/^(evens?|evs)$/i.test(text)) return 2;
  const fraction = /^([1-9]\d{0,3})\/([1-9]\d{0,3})$/.exec(text);
  if (fraction !== null) return 1 + Number(fraction[1]) / Number(fraction[2]);
  const number = readDecimal(text, separator);
  if (number === undefined) return undefined;
  // Nobody writes a sign before decimal odds.
  return number < 0 || text.startsWith("+") ? fromAmerican(number) : number;
}

/**
 * Reads the prices of one market together, because a spreadsheet drops the plus of American odds. They are American if
 * one has a sign, or if all are 100 or more.
 *
 * @returns undefined if one is no price, or if a whole number stands among fractions: `2` may then mean `2/1`
 */
export function readPrices(texts: readonly string[], separator?: string): (number | null)[] | undefined {
  const prices = texts.map((text) => readOdds(text, separator));
  if (!prices.every((price) => price !== undefined)) return undefined;
  const has = (form: RegExp) => texts.some((text) => form.test(text));
  if (has(/\//) && has(/^\d+$/) && !has(/[.,]/)) return undefined;
  const isLong = (at: number) => !/^[+−–-]|\//.test(texts[at] ?? "") && (prices[at] ?? 0) >= 100;
  // A long field may offer only its outsiders.
  const areAllLong = prices.every((price, at) => isLong(at) || (price === null && prices.length <= 3));
  if (!has(/^[+−–-]\d/) && !areAllLong) return prices;
  return prices.map((price, at) => (isLong(at) ? 1 + (price ?? 0) / 100 : price));
}
