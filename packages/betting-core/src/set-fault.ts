import type { Book } from "./book.ts";
import type { Fault } from "./kernel/apply/failed-work.ts";
import { internals } from "./invariants.ts";

/** Gives a book a bug, for tests. A book that is restored from a snapshot needs it again. */
export function setFault(book: Book, fault: Fault | undefined): void {
  internals(book).fault = fault;
}
