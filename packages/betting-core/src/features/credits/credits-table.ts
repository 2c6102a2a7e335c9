// Credits and their reversals. The reference of their ledger rows is a row of this table, or 0 before version 8.

import type { ArchivedTableDeclaration } from "../archived-rows/archived-table.ts";

export const REVERSIBLE_DAYS = 30;
export const REVERSIBLE_MS = REVERSIBLE_DAYS * 86_400_000;

export interface Credit {
  readonly at: number;
  readonly account: number;
  readonly season: number;
  /** The part that has not been reversed. */
  readonly left: number;
}

interface Reversal {
  readonly at: number;
  readonly creditId: number;
  /** The customer's statement shows it. */
  readonly reason: string;
}

export type CreditRow = Credit | Reversal;

export const CREDITS: ArchivedTableDeclaration<CreditRow> = {
  tag: 216,
  section: 216,
  digestPart: "accounts",
  endedAt: ({ at }) => at,
  finalAfterMs: REVERSIBLE_MS,
};
