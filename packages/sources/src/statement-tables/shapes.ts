// What the readers are told about a file, and what they say about it.

/** What a column of a statement can hold. */
export const MEANINGS = [
  "reference",
  "original",
  "amount",
  "credit",
  "debit",
  "direction",
  "currency",
  "fee",
  "refunded",
  "disputed",
  "type",
  "status",
  "customer",
  "ignore",
] as const;
export type Meaning = (typeof MEANINGS)[number];

/** The period that a caller says the file covers, as it was written. */
export interface GivenPeriod {
  readonly from?: string;
  readonly until: string;
  readonly createdAt?: string;
  /** For a table that was made from a CAMT.053 file: this period is not the file's own. */
  readonly byCaller?: boolean;
}

/** What shows that the file lacks a part of its statement. */
export type Incomplete = "pages" | "balances";

export interface StatementColumn {
  readonly name: string;
  readonly example: string;
  /** It is null if the column is not understood, and could change an amount. */
  readonly meaning: Meaning | null;
}

/** Rows of a bank's statement that look alike, so that one answer says whether they are money that came in. */
export interface RowKind {
  readonly id: string;
  /** The first row of this kind. */
  readonly row: number;
  rows: number;
  readonly example: string;
  readonly isIncoming: boolean;
}
