// How far a customer's lists of bets reach before they come to an early archive. From there on, each bet is read from files.

import { CAUSE } from "../kernel/base/codes.ts";
import type { UserId } from "../kernel/base/units.ts";
import type { Book } from "../book.ts";
import { WINDOW_MS } from "../features/limits/limit-windows.ts";
import { stateOf } from "../all-features/state-of.ts";
import { PAGE_LIMIT_DEFAULT } from "../features/lists/paging.ts";

/** A usual customer's page of singles and page of multiples lie within this many ledger rows. */
const ROWS_MAX = 8 * PAGE_LIMIT_DEFAULT;

/**
 * Counts the bets whose stakes are still in memory, up to a page of each kind. Returns undefined if the book has its whole
 * month there, or the customer has nothing in the archive.
 */
export function recentCounts(book: Book, user: UserId): Record<"singles" | "multiples", number> | undefined {
  const { accounts, archive, at, daySums, ledger } = stateOf.get(book)!;
  if (daySums.start === undefined || archive.floor.at <= at - WINDOW_MS.month) return undefined;
  const account = accounts.find(user);
  if (account === 0 || account > archive.floor.accounts) return undefined;
  const causes: number[] = [];
  let row = accounts.lastPosting.get(account);
  for (; row > archive.floor.ledger && causes.length < ROWS_MAX; row = ledger.previous.get(row))
    causes.push(ledger.cause.get(row));
  const countOf = (cause: number): number =>
    Math.min(PAGE_LIMIT_DEFAULT, causes.filter((each) => each === cause).length);
  return { singles: countOf(CAUSE.stake), multiples: countOf(CAUSE.multipleStake) };
}
