// Finds where to begin a walk back along an account's ledger, so that a search by date skips the years after it.

import { countWhile } from "../numbers/count-while.ts";
import type { BookState } from "../state/book-state.ts";
import { NEWEST_EVERY } from "./segment-layout.ts";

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
  return number > segments.length
    ? archive.accounts.row.get(account)
    : files.newestRow(archive.segment(number), account);
}
