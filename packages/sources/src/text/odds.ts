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
