import { csvText } from "./csv-text.ts";

/** Text, or a number with a fixed count of decimals: 1234 with 2 decimals is 12.34. */
export type Cell = string | number | { readonly units: number; readonly decimals: number };

/** A spreadsheet runs a cell that starts like this as a formula. */
const FORMULA = /^\s*[=+\-@]/;
/** A spreadsheet would turn these into dates or numbers: the name 2-1, the ref 007. A day such as 2027-08-14 is a date. */
const MISREAD = /^(?!\d{4}-\d\d-\d\d$)(?:\d{1,4}(?:[-/:.]\d{1,4}){1,2}|0\d+|\d{12,}|\d+e\d+)$/i;

/**
 * CSV that a spreadsheet in the given language opens correctly. It has a byte-order mark, and semicolons where the
 * language has a decimal comma. Text that would not stay text gets a leading apostrophe.
 */
export function writeTable(rows: readonly (readonly Cell[])[], locale: string): string {
  const point = new Intl.NumberFormat(locale).format(0.5).includes(",") ? "," : ".";
  return csvText(
    rows.map((row) => row.map((cell) => cellText(cell, point))),
    point === "," ? ";" : ",",
  );
}

function cellText(cell: Cell, point: string): string {
  if (typeof cell === "string") return FORMULA.test(cell) || MISREAD.test(cell) ? `'${cell}` : cell;
  return (typeof cell === "number" ? String(cell) : decimalText(cell.units, cell.decimals)).replace(
    ".",
    point,
  );
}

/** Moves the point in the digits, so that no amount is rounded. */
export function decimalText(units: number, decimals: number): string {
  if (decimals === 0) return String(units);
  const digits = String(Math.abs(units)).padStart(decimals + 1, "0");
  return `${units < 0 ? "-" : ""}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}
