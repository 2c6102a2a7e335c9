// A lost or unmounted data folder looks like a first start. Only the backup storage shows that there was a book before.
import { ArchiveError, type Book } from "@quorumbook/betting-core";
import { type Item, itemOf } from "@quorumbook/server-kit";

const NAMED_MAX = 3;

/** Whether nobody has bet or paid in the book. The members of a points game may have made picks instead. */
export function isEmptyBook(book: Book): boolean {
  const { bets, accounts } = book.totals();
  if (bets > 0 || book.multiples.totals().staked > 0 || hasPayment(book)) return false;
  return accounts <= 1 || book.club.points.gameOf() === undefined;
}

function hasPayment(book: Book): boolean {
  try {
    return book.payment(1) !== undefined;
  } catch (error) {
    // It is in a file that this node has yet to fetch.
    if (error instanceof ArchiveError) return true;
    throw error;
  }
}

export function otherBooksItem(ids: readonly string[]): Item {
  const named = ids.slice(0, NAMED_MAX).join(", ") + (ids.length > NAMED_MAX ? ", …" : "");
  return itemOf(
    "other-book",
    `This book is new and empty, but its backup storage has ${ids.length === 1 ? "another book" : "other books"}: ${named}.`,
    "If the data folder is only not mounted, stop the book, and mount it. If it was lost, stop the book, and run quorumbook recover in its folder. If you meant to begin a new book, dismiss this note.",
  );
}
