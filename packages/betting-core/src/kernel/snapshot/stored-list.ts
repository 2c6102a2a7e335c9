// How a table of rows that are stored as text joins the snapshot and the digest.

import type { DigestSum } from "../base/hash/digest-sum.ts";
import type { DepartureRecord } from "../bets/departures-table.ts";
import type { KernelState } from "../state.ts";
import type { DigestParts } from "./book-digest.ts";
import type { FrozenRows, StoredTable } from "./record-table.ts";
import { SECTION } from "./snapshot-header.ts";

export interface StoredList extends Pick<StoredTable, "rehash" | "transfer"> {
  /** The kind of its chunks in a snapshot. No other list has this number. */
  readonly section: number;
  readonly digestPart: keyof DigestParts;
  digest(): DigestSum;
  freeze(): FrozenRows;
  /** Puts back a row that `freeze` gave. `rehash` follows the last one. */
  restore(text: string): void;
  isUnused?(): boolean;
}

export function tableList(table: StoredTable): StoredList {
  const { section, digestPart } = table.declaration;
  return {
    section,
    digestPart,
    digest: () => table.digest,
    freeze: () => table.freeze(),
    restore: (text) => table.restore(...(JSON.parse(text) as [number, object])),
    rehash: () => table.rehash(),
    isUnused: () => table.isUnused === true,
    transfer: table.transfer?.bind(table),
  };
}

export function departuresList({ departures }: KernelState): StoredList {
  return {
    section: SECTION.voids,
    digestPart: "voids",
    digest: () => departures.digest,
    freeze: () => frozenJson(departures.all()),
    restore: (text) => departures.restore(JSON.parse(text) as DepartureRecord),
    rehash: () => departures.rehash(),
  };
}

/** @param rows must not change any more */
export function frozenJson(rows: readonly object[]): FrozenRows {
  return { count: rows.length, row: (place) => JSON.stringify(rows[place - 1]) };
}
