import { editableMoney } from "../text/money.ts";

/** Text, a whole number, money in minor units, or a date such as 2027-08-14. */
export type Cell = string | number | { readonly money: number } | { readonly day: string } | null | undefined;

/** A spreadsheet runs a cell that starts like this as a formula. */
const FORMULA = /^\s*[=+\-@]|^[\t\r]/;
/** A spreadsheet would turn these into dates or numbers: the score 2-1, the grade 1/3, the name 007. */
const MISREAD = /^(?:\d{1,4}(?:[-/:.]\d{1,4}){1,2}|0\d+|\d{12,}|\d+e\d+)$/i;
/** Without it Excel does not read a file as UTF-8. */
const BYTE_ORDER_MARK = "\uFEFF";

/**
 * CSV (RFC 4180) that a spreadsheet in the reader's language opens correctly. A language with a decimal comma gets
 * semicolons. Text that would not stay text gets a leading apostrophe.
 */
export function csv(rows: readonly (readonly Cell[])[], locale?: string): string {
  const separator = (0.5).toLocaleString(locale).includes(",") ? ";" : ",";
  const lines = rows.map((row) => `${row.map((cell) => cellText(cell ?? "", locale)).join(separator)}\r\n`);
  return BYTE_ORDER_MARK + lines.join("");
}

function cellText(cell: NonNullable<Cell>, locale: string | undefined): string {
  if (typeof cell === "number") return String(cell);
  if (typeof cell === "object") return "day" in cell ? cell.day : editableMoney(cell.money, locale);
  const text = FORMULA.test(cell) || MISREAD.test(cell) ? `'${cell}` : cell;
  return /[",;\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
