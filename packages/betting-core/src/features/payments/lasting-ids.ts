// A restored book gives the numbers of lost payments to new ones. So a provider knows a payment by its lasting id: the id
// that the book had when the payment was made, a dash, and its number.
// It follows from the book's list of its ids, so it takes no room, and archived payments have one too.

import type { BookState } from "../../all-features/book-state.ts";
import type { PaymentRecord } from "./payments-table.ts";

export const LASTING_ID: RegExp = /^[0-9a-f]{16}-[1-9]\d{0,14}$/;

/** It is undefined in a book that has no id yet. */
export function lastingIdOf(
  { bookNames }: BookState,
  id: number,
  payment: PaymentRecord,
): string | undefined {
  const bookId = bookNames.bookIdOf(id);
  return payment.lastingId ?? (bookId && `${bookId}-${id}`);
}

/** Reads no file. @returns the number of the payment, or 0 */
export function findByLastingId({ bookNames, payments, recovered }: BookState, lastingId: string): number {
  const id = Number(lastingId.slice(lastingId.indexOf("-") + 1));
  const isOwn = LASTING_ID.test(lastingId) && id <= payments.count;
  return isOwn && `${bookNames.bookIdOf(id)}-${id}` === lastingId ? id : recovered.find(lastingId);
}

/** Reads no file. @returns the number of the payment that was confirmed or recovered with this reference, or 0 */
export function findByReference({ references, recovered }: BookState, reference: string): number {
  return references.find(reference) || recovered.find(reference);
}
