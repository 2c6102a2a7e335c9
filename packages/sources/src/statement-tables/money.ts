// Amounts as statements write them, in the forms of many countries.

const MONEY = /^(\d+|\d{1,3}(?:([.,])\d{3})(?:\2\d{3})*)(?:([.,])(\d+))?$/;

/**
 * Reads `-1,234.50`, `1.234,50 €` or `(50.00)`.
 *
 * @returns signed minor units, or undefined for other text, and for `1.500`, which can be read in two ways
 */
export function moneyOf(text: string, decimals: number): number | undefined {
  const bare = text.replaceAll(/[\s'’\p{Sc}]|\b[A-Z]{3}\b/gu, "");
  const isNegative = /^[-−–(]|-$/.test(bare);
  const digits = bare.replace(/^[-−–+(]/, "").replace(/[-)]$/, "");
  if (decimals !== 0 && decimals !== 3 && /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return undefined;
  const isGrouped = decimals === 0 && /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits);
  const [, whole, group, point, fraction = ""] =
    MONEY.exec(isGrouped ? digits.replace(/[.,]/, "") : digits) ?? [];
  if (
    whole === undefined ||
    (group !== undefined && group === point) ||
    /[1-9]/.test(fraction.slice(decimals))
  )
    return undefined;
  const units = Number(whole.replaceAll(/[.,]/g, "") + fraction.slice(0, decimals).padEnd(decimals, "0"));
  return isNegative ? 0 - units : units;
}

/** Whether the text is empty, or an amount of zero in any form. */
export function isNothing(text: string): boolean {
  return /^[-–—]?$/.test(text) || moneyOf(text, 0) === 0;
}

/** The code or sign of a currency in an amount or a title: `500.00 CZK`, `£20`, `Betrag (€)`. */
export function currencyIn(text: string): string | undefined {
  return (/\b[A-Z]{3}\b/.exec(text) ?? /\p{Sc}/u.exec(text))?.[0];
}

/** Most books never read a statement. */
let codes: ReadonlySet<string> | undefined;

export function isCurrencyCode(text: string): boolean {
  codes ??= new Set(Intl.supportedValuesOf("currency"));
  return codes.has(text);
}

export function signOfCurrency(code: string): string | undefined {
  return new Intl.NumberFormat("en", { style: "currency", currency: code, currencyDisplay: "narrowSymbol" })
    .formatToParts(0)
    .find(({ type }) => type === "currency")?.value;
}
