// What joining is for teams and for competitions alike.

import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { ALIASES_MAX, type NameRecord, type NamesTable } from "./names-table.ts";

export const TABLE_FULL: Rejection = invalid("name", "is new, and the book has no room for more names");

/** A row with its aliases. */
export function namesOf(table: NamesTable, row: NameRecord): NameRecord[] {
  return [row, ...table.aliasesOf(row)];
}

/** Why `main` cannot get so many more aliases. */
export function roomFault(
  table: NamesTable,
  main: NameRecord,
  more: number,
  path: string,
): Rejection | undefined {
  return table.aliasesOf(main).length + more > ALIASES_MAX
    ? invalid(path, `would give ${main.name} more than ${ALIASES_MAX} aliases`)
    : undefined;
}

/** Makes a row and its aliases aliases of `main`. They keep their short names and colours for a parting. */
export function joinNames(table: NamesTable, main: NameRecord, other: NameRecord): void {
  for (const row of namesOf(table, other)) table.put(row.id, amended(row, { sameAs: main.id }));
}
