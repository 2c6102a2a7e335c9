import { cleanText } from "./clean-text.ts";

const DECIMAL = /^[+-]?(\d{1,16}([.,]\d*)?|[.,]\d+)$/;
/** Fifty thousand or fifty? It depends on the author's language. */
const MAYBE_THOUSANDS = /^[+-]?[1-9]\d{0,2}[.,]\d{3}$/;
/** Groups of three digits that cannot be decimals: `50 000`, `50'000`, `1,000,000`. */
const THOUSANDS = /^[+-]?[1-9]\d{0,2}(([ '’]\d{3})+|(,\d{3}){2,}|(\.\d{3}){2,})$/;

/**
 * A number such as `1.95`, `+1.5` or `−0,25`; undefined for any other text.
 *
 * @param separator of the table that holds it: `1,95` is a number unless that is a comma
 */
export function readDecimal(text: string, separator?: string): number | undefined {
  const number = inAscii(text);
  if (!DECIMAL.test(number) || (separator === "," && number.includes(","))) return undefined;
  // Adding 0 turns -0 into 0.
  return Number(number.replace(",", ".")) + 0;
}

/** A whole number such as `50000`, `50 000` or `50000.00`; undefined for any other text, and for `50.000`. */
export function readWhole(text: string): number | undefined {
  const number = inAscii(text);
  if (MAYBE_THOUSANDS.test(number)) return undefined;
  const value = readDecimal(THOUSANDS.test(number) ? number.replaceAll(/[ '’.,]/g, "") : number);
  return Number.isSafeInteger(value) ? value : undefined;
}

/** Replaces full-width digits and typographic minus signs. */
function inAscii(text: string): string {
  return cleanText(text)
    .replaceAll(/[\uFF0B-\uFF19]/g, (wide) => wide.normalize("NFKC"))
    .replace(/^[−–]/, "-");
}
