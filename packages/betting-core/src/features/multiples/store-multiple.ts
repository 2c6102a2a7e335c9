// Every row of a multiple is written here, so that the index always agrees with the table.

import type { BookState } from "../../all-features/book-state.ts";
import type { MultipleRecord } from "./multiple-record.ts";
import { type MultipleRow, rowOf } from "./multiple-row.ts";

/** @param before the multiple as it is stored, or undefined for a new one */
export function storeMultiple(
  { multiples, multiplesIndex, protections, risk, version }: BookState,
  id: number,
  before: MultipleRecord | undefined,
  after: MultipleRecord,
): MultipleRow {
  const row = rowOf(after, version);
  multiples.put(id, row);
  protections.money.followMultiple(after.account, row);
  if (before === undefined) multiplesIndex.add(id, after);
  else multiplesIndex.change(id, before, after);
  if (before === undefined) risk.countMultiple(id, after, 1);
  else risk.changeMultiple(id, before, after);
  return row;
}
