// The list of changes merges the ledger and the audit log by log index. Within an entry, the ledger's rows come first. So
// whoever has read a result has read all its payouts too. Nothing is stored for the list, or for a reader.

import type { BookState } from "../../all-features/book-state.ts";
import type { AuditView } from "../../all-features/declared.ts";
import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { ROWS_PER_PAGE_MAX } from "../../features/lists/paging.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { auditChange } from "./audit-change.ts";
import { BEGINNING, type Change, type ChangeContent, type Position } from "./change.ts";
import { ledgerChange } from "./ledger-change.ts";

/** A page ends early once it has read so many blocks from the archive's files, so that bets wait for a moment at most. */
const BLOCKS_PER_PAGE_MAX = 32;

export interface ChangesPage {
  readonly items: readonly Change[];
  readonly next: Position;
  /** It is false if the page has reached all that is final now. */
  readonly hasMore: boolean;
}

/**
 * Lists the changes after a position, oldest first. It stops before a settlement whose rows are not all written.
 *
 * @throws ArchiveError `ARCHIVE_UNAVAILABLE` if a file is missing
 */
export function listChanges(book: Book, after: Position, limit: number): ChangesPage {
  const state = stateOf.get(book)!;
  const { audit, files, ledger } = state;
  const end = finalPart(state);
  const bookIdAt = bookIdsOf(state);
  const items: Change[] = [];
  let position: Position = { index: after.index, ledger: after.ledger, audit: after.audit };
  const pass = (name: string, { index, at }: { index: number; at: number }, content: ChangeContent): void => {
    items.push({ name, bookId: bookIdAt(index), index, at, position, content });
  };

  const deleted = state.archive.segment(state.archive.forgotten);
  if (position.ledger < deleted.ledger || position.audit < deleted.audit) {
    const { index } = position;
    position = {
      index,
      ledger: Math.max(position.ledger, deleted.ledger),
      audit: Math.max(position.audit, deleted.audit),
    };
    pass(`d${deleted.number}`, { index, at: deleted.at }, { type: "archiveDeleted" });
  }

  let searched = Math.max(position.ledger, after.searched ?? 0);
  let [posting, noted]: [Posting | undefined, AuditView | undefined] = [undefined, undefined];
  const page = (hasMore: boolean): ChangesPage => ({
    items,
    next: searched > position.ledger ? { ...position, searched } : position,
    hasMore,
  });
  const readsMax = files.reads + BLOCKS_PER_PAGE_MAX;
  for (let steps = 0; ; steps++) {
    if (items.length >= limit || steps >= ROWS_PER_PAGE_MAX || files.reads > readsMax) return page(true);
    if (posting === undefined && searched < end.ledger) {
      posting = ledger.postingOf(searched + 1);
      // A settlement leaves the rows empty that it does not need.
      if (posting === undefined) {
        searched++;
        continue;
      }
    }
    if (noted === undefined && position.audit < audit.count) noted = audit.get(position.audit + 1);
    if (posting !== undefined && posting.index <= (noted?.index ?? posting.index)) {
      position = { index: posting.index, ledger: ++searched, audit: position.audit };
      pass(`m${searched}`, posting, ledgerChange(state, searched, posting));
      posting = undefined;
    } else if (noted !== undefined && noted.index < end.index) {
      position = { index: noted.index, ledger: position.ledger, audit: position.audit + 1 };
      const content = auditChange(state, noted);
      if (content !== undefined) pass(`a${position.audit}`, noted, content);
      noted = undefined;
    } else return page(false);
  }
}

/** The position after all that is final now. */
export function newestPosition(book: Book): Position {
  const state = stateOf.get(book)!;
  return positionBefore(state, finalPart(state).index);
}

/** Whether the book has made the rows that a position counts. It must have applied the position's entry. */
export function isPosition(book: Book, { ledger, audit }: Position): boolean {
  const state = stateOf.get(book)!;
  return ledger <= state.ledger.count && audit <= state.audit.count;
}

/** The ledger is final up to a row, and the audit log before an entry. */
function finalPart({ ledger, settlements }: BookState): { readonly ledger: number; readonly index: number } {
  const [pending] = settlements.list;
  return { ledger: pending?.base ?? ledger.count, index: pending?.index ?? Number.POSITIVE_INFINITY };
}

function bookIdsOf({ bookNames }: BookState): (index: number) => string | undefined {
  const names = [...bookNames.entries()].map(([, name]) => name);
  return (index) => (names.findLast((name) => name.index <= index) ?? names[0])?.bookId;
}

/** The position after all entries before this one, even if their rows are not written yet. */
export function positionBefore(state: BookState, index: number): Position {
  const { archive, audit, ledger, settlements } = state;
  const deleted = archive.segment(archive.forgotten);
  if (archive.forgotten > 0 && index <= deleted.index) return BEGINNING;
  const noted = countWhile(
    audit.count - deleted.audit,
    (place) => audit.get(deleted.audit + place + 1).index < index,
  );
  /** The log index of a row, or undefined for one that stays empty. */
  const indexOf = (row: number): number | undefined =>
    settlements.ofRow(row)?.index ?? (ledger.has(row) ? ledger.index.get(row) : undefined);
  // All written rows up to `low` are earlier, and all beyond `high` are not.
  let [low, high] = [deleted.ledger, ledger.count];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    let row = middle;
    while (row > low && indexOf(row) === undefined) row--;
    if (row === low || indexOf(row)! < index) low = middle;
    else high = row - 1;
  }
  while (low > deleted.ledger && indexOf(low) === undefined) low--;
  const ofLedger = low > deleted.ledger ? indexOf(low)! : deleted.index;
  const ofAudit = noted > 0 ? audit.get(deleted.audit + noted).index : 0;
  return { index: Math.max(ofLedger, ofAudit), ledger: low, audit: deleted.audit + noted };
}
