// How far the book is behind with writing its settlements.

import type { Book } from "../book.ts";
import { stateOf } from "../all-features/state-of.ts";
import { PASS } from "../features/multiples/multiples-index.ts";

/** Counts the settled bets whose ledger rows are still to be written. Their owners have the money already. */
export function unwrittenBets(book: Book): number {
  const pending = stateOf.get(book)?.settlements.list ?? [];
  return pending.reduce((sum, { bets, done }) => sum + bets - done, 0);
}

/** Whether an accepted result or correction still has ledger rows to write, for singles or for multiples. */
export function hasPendingRows(book: Book): boolean {
  const { multiplesIndex, settlements } = stateOf.get(book)!;
  return !settlements.isEmpty || multiplesIndex.queue.length > multiplesIndex.queuedIn(PASS.ended).length;
}
