import type { Book } from "../book.ts";
import type { LoggedLeadership } from "../features/restores/leaderships-table.ts";
import type { History } from "../features/restores/log-position.ts";
import { stateOf } from "../all-features/state-of.ts";

/** A history that also has the term of each leadership. */
export interface LoggedHistory extends History {
  readonly leaderships: readonly LoggedLeadership[];
}

/** The book's history at this moment. Later commands do not change the result. */
export function historyOf(book: Book): LoggedHistory {
  const { index, leaderships } = stateOf.get(book)!;
  return { index, leaderships: leaderships.all };
}
