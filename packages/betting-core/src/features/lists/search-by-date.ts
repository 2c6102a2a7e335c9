// Finds where to begin a walk back along an account's ledger, so that a search by date skips the years after it.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { BLOCK_ROWS, NEWEST_EVERY } from "../../kernel/archive/segment-layout.ts";

/** An account with more rows between `to` and the segment that lists it counts as busy. */
const STEPS_MAX = 32;
const SCANNED_MAX = 128 * BLOCK_ROWS.ledger;

/**
 * A row of the account such that all newer ones are from `to` or later. At most 32 segments lie between the two.
 *
 * @returns 0 if the account has no older row; undefined if the walk must begin at its newest
 */
export function rowToSearchFrom(
  { archive, files }: BookState,
  account: number,
  to: number,
): number | undefined {
  const { segments } = archive;
  const first = countWhile(segments.length, (place) => archive.segment(place + 1).at <= to) + 1;
  if (first > segments.length) return undefined;
  if (first <= archive.forgotten) return 0;
  const number = first + ((account - (first % NEWEST_EVERY) + NEWEST_EVERY) % NEWEST_EVERY);
  let row =
    number > segments.length
      ? archive.accounts.row.get(account)
      : files.newestRow(archive.segment(number), account);
  const start = archive.segment(first - 1).ledger;
  for (let step = 0; step < STEPS_MAX; step++) {
    if (row <= start || files.posting(row).at < to) return row;
    row = files.posting(row).previous;
  }
  // Each step reads a block. For a busy account it is cheaper to read all rows that follow `to`.
  const older = countWhile(
    archive.segment(first).ledger - start,
    (place) => files.posting(start + place + 1).at < to,
  );
  const end = Math.min(row, start + older + SCANNED_MAX);
  for (let next = start + older + 1; next < end; next++) {
    const posting = files.posting(next);
    if (posting.account === account && posting.at >= to) return next;
  }
  return row;
}
