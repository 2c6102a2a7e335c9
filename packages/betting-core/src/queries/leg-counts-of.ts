// Counts the legs of multiples on some games, without reading one.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";

/** `sold` counts the legs of those multiples that have a cash-out. */
export function legCountsOf(book: Book, gameIds: readonly number[]): { legs: number; sold: number } {
  const { byGame } = stateOf.get(book)!.multiplesIndex;
  const lists = gameIds.flatMap((id) => byGame.get(id) ?? []);
  return {
    legs: lists.reduce((sum, { held }) => sum + held, 0),
    sold: lists.reduce((sum, { sold }) => sum + sold.length, 0),
  };
}
