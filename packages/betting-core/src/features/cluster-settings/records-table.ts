// Texts that the machines of a cluster keep in the book, because it is what they agree on. No rule of betting reads them.

import type { TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** One named text of a cluster's machines. */
export interface ClusterRecord {
  /** The id of the cluster that wrote it. A restored book runs in another one. */
  readonly cluster: string;
  readonly name: string;
  /** The log index of its last change. */
  readonly index: number;
  readonly text: string;
}

export const RECORDS_MAX = 64;
export const RECORD_LENGTH_MAX = 60_000;

/** It has one row, with the whole list. */
export const RECORDS: TableDeclaration = { tag: 195, section: 195, digestPart: "audit" };
