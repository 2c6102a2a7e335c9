// How far the book is behind with writing its settlements.

import type { Book } from "../book.ts";
import { stateOf } from "../all-features/state-of.ts";

/** Counts the settled bets whose ledger rows are still to be written. Their owners have the money already. */
export function unwrittenBets(book: Book): number {
  const pending = stateOf.get(book)?.settlements.list ?? [];
  return pending.reduce((sum, { bets, done }) => sum + bets - done, 0);
}
