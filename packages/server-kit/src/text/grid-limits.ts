// What a table may hold. Each limit is tested before the work that it bounds, so a refusal is quick.
import { InputError } from "./input-error.ts";

const ROWS_MAX = 50_000;
/** Cells of a table, or names and values of JSON. */
export const CELLS_MAX = 2_000_000;
/** Cells further right are not read. */
export const COLUMNS_MAX = 1000;
/** The header must be among the first filled rows, after any titles. */
export const HEADER_WITHIN_ROWS = 50;

export function checkRows(rows: number): void {
  if (rows > ROWS_MAX)
    throw new InputError("the file has more than 50 000 rows. Split it into smaller files");
}

/** A service's response has such a list too, and nobody can split that. */
export function checkMatches(matches: number): void {
  if (matches > ROWS_MAX) throw new InputError("the list has more than 50 000 matches");
}

export function checkCells(cells: number, what = "cells"): void {
  if (cells > CELLS_MAX)
    throw new InputError(`the file has more than 2 million ${what}. Split it into smaller files`);
}
