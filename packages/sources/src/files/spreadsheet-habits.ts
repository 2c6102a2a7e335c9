// What spreadsheets and people add to a table: rows that are no matches, and other forms of numbers and dates.
import { readDecimal } from "@quorumbook/server-kit/text";
import { cellOf, type Layout, type Row } from "./sheet-rows.ts";

const TOTAL = /^((grand|sub) ?)?(totals?|sum|summe|gesamt|average):?$/i;
const UNIT = /^([-–—]|[([].*[)\]])?$/;
const EXPONENT = /^-?\d([.,]\d+)?e[+-]\d\d?$/i;
const DAY_MS = 86_400_000;
/** Spreadsheets count days from 30 December 1899. */
const DAY_ZERO = Date.UTC(1899, 11, 30);

/** Text that was copied from a chat or a manual may stand between such lines. */
export function withoutCodeFences(text: string): string {
  return text.replaceAll(/^```\w* *$/gm, "");
}

/** Whether the cells have the word "Total", and otherwise only numbers. */
export function areTotals(cells: readonly string[]): boolean {
  const words = cells.filter((cell) => cell !== "" && readDecimal(plainNumber(cell)) === undefined);
  return words.length === 1 && TOTAL.test(words[0] ?? "");
}

export function isTotalRow(layout: Layout, row: Row): boolean {
  return areTotals(row.cells) && cellOf(layout, row, "type") === "";
}

/** @param names those of the cells that would name somebody */
export function areUnits(names: readonly string[], cells: readonly string[]): boolean {
  return names.every((name) => UNIT.test(name)) && !cells.some((cell) => /\d/.test(cell));
}

/** Whether the row names no match and has no digit, as a row of units below the header does. */
export function isUnitsRow(layout: Layout, row: Row): boolean {
  const names = (["ref", "home", "away", "participants", "sides", "opponent"] as const).map((one) =>
    cellOf(layout, row, one),
  );
  return areUnits(names, row.cells);
}

/** `1.95E+00` is `1.95`. Any other text stays. */
export function plainNumber(text: string): string {
  return EXPONENT.test(text) ? String(Number(text.replace(",", "."))) : text;
}

/** A date that has lost its format: `46613.625` is `2027-08-14 15:00:00`, and `0.625` its time. Any other text stays. */
export function fromSerial(text: string): string {
  if (!/^([3-7]\d{4}([.,]\d+)?|0[.,]\d{3,}|0[.,](5|75))$/.test(text)) return text;
  const days = Number(text.replace(",", "."));
  // A serial number has too few places for seconds.
  const moment = new Date(DAY_ZERO + Math.round((days * DAY_MS) / 60_000) * 60_000).toISOString();
  const [day, time] = [moment.slice(0, 10), moment.slice(11, 19)];
  return days < 1 ? time : Number.isInteger(days) ? day : `${day} ${time}`;
}

/** An export writes `="43:20"`, so that a spreadsheet does not take it for a time. */
export function withoutTextFormulas(row: Row): Row {
  if (!row.cells.some((cell) => cell.startsWith('="'))) return row;
  return { ...row, cells: row.cells.map((cell) => cell.replace(/^="([^"]*)"$/, "$1").trim()) };
}
