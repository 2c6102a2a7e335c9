// What a statement leaves unsaid in each row: its units, its signs, its currency, and whether amounts include their fee.

import { type GridRow, InputError } from "@quorumbook/server-kit";
import { type Answers, currencyOfTitle, type Header } from "./header.ts";
import type { Chosen } from "./lines.ts";
import { isCurrencyCode, isNothing, signOfCurrency } from "./money.ts";
import { amountOf, amountText, type Conventions, currenciesOf, type Line } from "./read-row.ts";
import { typeOf } from "./words.ts";

interface File {
  readonly header: Header;
  readonly chosen: Chosen;
  /** The rows above the header. */
  readonly above: readonly GridRow[];
  readonly lines: readonly Line[];
}

/** @throws InputError if nothing tells the units */
export function conventionsOf(
  file: File,
  currency: { readonly code: string; readonly exponent: number },
  units: Answers["units"],
): Conventions {
  const { header, chosen, lines } = file;
  const title = header.keys[chosen.amount[0] ?? -1] ?? "";
  const isMinor = (units ?? unitsOf(title, lines, currency.exponent)) === "minor";
  const decimals = isMinor ? 0 : currency.exponent;
  const negative = new Set(
    lines.filter(({ cells }) => (amountOf(cells, decimals) ?? 0) < 0).map(({ cells }) => typeOf(cells.type)),
  );
  // A fee or a chargeback may be negative in a file whose payouts are not, so neither counts for the others.
  const isSigned =
    header.known !== undefined ||
    chosen.amount.length === 0 ||
    [...negative].some((type) => !type?.isOwn && type?.kind !== "chargeback");
  const withFees = lines.filter(({ cells, payment }) => payment !== undefined && !isNothing(cells.fee));
  const feeApart = (["deposit", "withdrawal"] as const).map((kind) => {
    const known = withFees.filter(({ payment }) => payment?.kind === kind);
    return known.length > 0 && known.every((line) => agrees(line, decimals));
  });
  const isGross = /gross|brutto/.test(title) || (header.known !== undefined && !header.known.mayIncludeFees);
  return {
    decimals,
    hasStatus: chosen.status.length > 0,
    hasDirection: chosen.direction.length > 0,
    isSigned: (type) => isSigned || negative.has(type),
    isFeeApart: (direction) => isGross || feeApart[direction === "out" ? 1 : 0] === true,
    currency: currencyOf(file, currency.code),
  };
}

/** Whole numbers can be euros or cents, and a wrong guess would enter a hundred times the money. */
function unitsOf(title: string, lines: readonly Line[], exponent: number): Answers["units"] {
  if (exponent === 0 || lines.length === 0 || lines.some(({ cells }) => /[.,]/.test(amountText(cells))))
    return "major";
  if (/minor|cents/.test(title)) return "minor";
  const [minor = 0, major = 0] = [0, exponent].map(
    (decimals) => lines.filter((line) => agrees(line, decimals)).length,
  );
  if (minor !== major) return minor > major ? "minor" : "major";
  throw new InputError(
    'no amount has decimals, and the book knows none of them. Say whether the units are "major", such as euros, or "minor", such as cents',
  );
}

function agrees({ cells, payment }: Line, decimals: number): boolean {
  return Math.abs(amountOf(cells, decimals) ?? 0) === payment?.amount;
}

function currencyOf({ header, chosen, above, lines }: File, ofBook: string): Conventions["currency"] {
  const titles = [...chosen.amount, ...chosen.credit, ...chosen.debit].map((at) => header.titles[at] ?? "");
  const words = above.flatMap(({ cells }) => cells.join(" ").split(/\P{L}+/u));
  const ofFile = titles.map(currencyOfTitle).find(Boolean) ?? words.find(isCurrencyCode);
  // A book that names no currency has that of its own payments.
  const [code = ofFile ?? ofBook] =
    ofBook === "XXX"
      ? currenciesOf((lines.find(({ payment }) => payment?.state === "confirmed") ?? lines[0])?.cells)
      : [ofBook];
  return { own: [code, (isCurrencyCode(code) && signOfCurrency(code)) || code], ofFile };
}
