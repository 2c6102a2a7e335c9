// Where a consumer of the change feed goes on after the book has lost entries.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { BEGINNING, type Position } from "./change.ts";
import { positionBefore } from "./list-changes.ts";

export interface Resumption {
  /** The consumer must drop what it has read of this entry and later ones. */
  readonly fromIndex: number;
  readonly position: Position;
}

interface RowEntry {
  readonly index: number;
  readonly at: number;
}

export const FROM_BEGINNING: Resumption = { fromIndex: 0, position: BEGINNING };

/** For a consumer that has followed the book under an earlier id. An id that the book never had shares nothing. */
export function afterRestore(book: Book, bookId: string, reached: Position): Resumption {
  const names = [...stateOf.get(book)!.bookNames.entries()].map(([, name]) => name);
  const last = names.findLastIndex((name) => name.bookId === bookId);
  const next = last < 0 ? undefined : names[last + 1];
  if (next?.restore === undefined) return FROM_BEGINNING;
  // A recovery keeps entries that were never committed. They lie after `lacksFrom`, and the old book had others there.
  return resumeBefore(book, firstIndexAfter(book, next.restore.lacksFrom, next.index), reached);
}

/** @param index the first entry that the consumer's history may not share */
export function resumeBefore(book: Book, index: number, reached: Position): Resumption {
  if (index === 0) return FROM_BEGINNING;
  // The other history may have rows where ours has entries without any. So the loss begins right after the last shared row.
  const shared = positionBefore(stateOf.get(book)!, index);
  const fromIndex = shared.index + 1;
  if (reached.index >= fromIndex) return { fromIndex, position: shared };
  // The search for its next row may have gone into what is lost.
  return { fromIndex, position: { index: reached.index, ledger: reached.ledger, audit: reached.audit } };
}

/** The time of the last row that is not later than `until`, or 0 if there is none. */
export function lastChangeUntil(book: Book, until: number): number {
  return timeBefore(book, firstIndexAfter(book, until, book.index + 1));
}

/** The entry of the last row before a position. Undefined if that row may be deleted, or not written yet. */
export function entryAt(book: Book, position: Position): RowEntry | undefined {
  const { archive, audit, ledger } = stateOf.get(book)!;
  const deleted = archive.segment(archive.forgotten);
  if (archive.forgotten > 0 && position.index <= deleted.index) return undefined;
  const noted = position.audit > deleted.audit ? audit.get(position.audit) : undefined;
  if (position.ledger <= deleted.ledger) return noted;
  const posting = ledger.postingOf(position.ledger);
  return noted !== undefined && noted.index >= (posting ?? position).index ? noted : posting;
}

/** The first entry with a row that is later than `time`, or else `end`. */
function firstIndexAfter(book: Book, time: number, end: number): number {
  return timeBefore(book, end) <= time
    ? end
    : countWhile(end, (index) => timeBefore(book, index + 1) <= time);
}

function timeBefore(book: Book, index: number): number {
  return entryAt(book, positionBefore(stateOf.get(book)!, index))?.at ?? 0;
}
