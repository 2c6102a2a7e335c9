// Every movement of a month, oldest first.

import type { Counting } from "../in-steps.ts";
import { fillPage } from "./fill-page.ts";
import { entriesOfPayment, entryOfRow, type JournalEntry } from "./journal-entry.ts";
import type { MonthClose } from "./month-close.ts";
import { movementOf } from "./movement.ts";

/** @param place the last ledger row that was passed, and how many entries of `close.paid` */
export function* journalPage(
  close: MonthClose,
  place: readonly number[],
  limit: number,
): Counting<{ items: JournalEntry[]; next: number[] | undefined }> {
  const { state, lastRow, paid } = close;
  let [row, passed] = [Math.max(close.rowBefore, place[0] ?? 0), place[1] ?? 0];
  const hasMore = (): boolean => row < lastRow || passed < paid.length;
  const nextPaid = (): JournalEntry | undefined => {
    const { index, paymentId } = paid.at(passed)!;
    const entry = entriesOfPayment(state, paymentId).find((each) => each.index === index);
    passed++;
    return entry;
  };
  const items = yield* fillPage(state, limit, hasMore, () => {
    if (row >= lastRow) return nextPaid();
    const posting = state.ledger.postingOf(row + 1);
    if (posting !== undefined && (paid.at(passed)?.index ?? posting.index) < posting.index) return nextPaid();
    const entry = posting && entryOfRow(state, posting, movementOf(state, row + 1, posting));
    row++;
    // An account without a welcome gift opens with a row that moves nothing.
    return entry?.balances === 0 && entry.openStakes === 0 ? undefined : entry;
  });
  return { items, next: hasMore() ? [row, passed] : undefined };
}
