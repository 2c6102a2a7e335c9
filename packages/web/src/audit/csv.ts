import { csvText } from "@quorumbook/server-kit/text";
import { editableMoney } from "../text/money.ts";

/** Text, a whole number, money in minor units, or a date such as 2027-08-14. */
export type Cell = string | number | { readonly money: number } | { readonly day: string } | null | undefined;

/** A spreadsheet runs a cell that starts like this as a formula. */
const FORMULA = /^\s*[=+\-@]|^[\t\r]/;
/** A spreadsheet would turn these into dates or numbers: the score 2-1, the grade 1/3, the name 007. */
const MISREAD = /^(?:\d{1,4}(?:[-/:.]\d{1,4}){1,2}|0\d+|\d{12,}|\d+e\d+)$/i;
/** Truth values in the site's languages, and errors such as #N/A. */
const CONSTANT = /^(?:true|false|wahr|falsch|verdadero|falso|vero|vrai|faux|#[a-z/0]+[!?]?)$/i;
/** What makes digits a share, an amount, a time or a date: 50%, $5, (5), 1 1/2, 4 pm, May 4. */
const UNIT =
  /[%()\p{Sc}]|\d \d+\/|[ap]m?\b|\b(?:jan|ene|gen|f[eé][bv]|m[aä]r|a[pbv]r|ma[yig]|ju[nil]|giu|lug|a[uo]?[gû]|se[pt]|o[ckt]t|nov|d[eéi][cz])\p{L}{0,7}/giu;

/**
 * CSV (RFC 4180) that a spreadsheet in the reader's language opens correctly. A language with a decimal comma gets
 * semicolons. Text that would not stay text gets a leading apostrophe.
 */
export function csv(rows: readonly (readonly Cell[])[], locale?: string): string {
  const separator = (0.5).toLocaleString(locale).includes(",") ? ";" : ",";
  return csvText(
    rows.map((row) => row.map((cell) => cellText(cell ?? "", locale))),
    separator,
  );
}

function cellText(cell: NonNullable<Cell>, locale: string | undefined): string {
  if (typeof cell === "number") return String(cell);
  if (typeof cell === "object") return "day" in cell ? cell.day : editableMoney(cell.money, locale);
  return FORMULA.test(cell) || isRetyped(cell) ? `'${cell}` : cell;
}

function isRetyped(text: string): boolean {
  const rest = text.replaceAll(UNIT, "");
  const isQuantity = rest !== text && /\d/.test(text) && /^[\d ,./:-]*$/.test(rest);
  return isQuantity || MISREAD.test(text) || CONSTANT.test(text);
}
