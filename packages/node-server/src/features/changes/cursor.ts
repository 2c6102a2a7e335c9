// A cursor is a position in the list of changes, with the id of the book in which it holds.
import type { Position } from "@quorumbook/betting-core/internal";

export function cursorOf(bookId: string, { index, ledger, audit, searched }: Position): string {
  return `${bookId}-${index}-${ledger}-${audit}${searched === undefined ? "" : `-${searched}`}`;
}

/** @param cursor has passed its schema */
export function readCursor(cursor: string): { readonly bookId: string; readonly position: Position } {
  const [bookId = "", ...parts] = cursor.split("-");
  const [index = 0, ledger = 0, audit = 0, searched] = parts.map(Number);
  return { bookId, position: { index, ledger, audit, ...(searched !== undefined && { searched }) } };
}
