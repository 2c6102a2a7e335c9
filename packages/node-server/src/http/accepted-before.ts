import type { Book, Envelope, Outcome } from "@quorumbook/betting-core";
import { useOfKey } from "@quorumbook/betting-core/internal";

/**
 * Whether the book has refused an item of a list only because it had accepted that item before. An item's key covers the
 * whole list, so its conflict is never another request. The node has only added other conditions this time, because the
 * guards or the default limit have changed, or because the first attempt had an approval.
 */
export function wasAcceptedBefore(book: Book, item: Envelope, outcome: Outcome): boolean {
  const isConflict = outcome.status === "rejected" && outcome.rejection.code === "idempotency_conflict";
  return isConflict && useOfKey(book, item)?.status === "accepted";
}
