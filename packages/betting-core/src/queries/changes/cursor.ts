// A cursor names a position in the change feed, and the history in which that position holds.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { comparePosition, type Leadership } from "../../features/restores/log-position.ts";
import { Hasher, hex32 } from "../../kernel/base/hash/hasher.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { Change, Position } from "./change.ts";
import { type Cursor, packedCursor, parseCursor, plainCursor, shortId, stampOf } from "./cursor-text.ts";
import { isPosition } from "./list-changes.ts";
import { afterRestore, entryAt, FROM_BEGINNING, type Resumption, resumeBefore } from "./resumption.ts";

/** No cursor has room for more. A consumer whose cursor names only lost leaderships reads the whole feed again. */
const ANCESTORS_MAX = 4;
const hasher = new Hasher();

/** Only `valid` is final on a replica that may lag. Otherwise pass a read barrier, and ask again. */
export type CursorVerdict =
  | { readonly is: "valid"; readonly position: Position }
  | ({ readonly is: "outdated" } & Resumption)
  | { readonly is: "invalid" };

/** @param at the time of the position's entry, if the caller has it */
export function cursorOf(book: Book, bookId: string, position: Position, at?: number): string {
  const { all, firstIndex } = stateOf.get(book)!.leaderships;
  if (position.index < firstIndex) return plainCursor(bookId, position);
  const count = countWhile(all.length, (place) => all[place]!.after < position.index);
  return packedCursor({
    bookId,
    position,
    searchedIn: leaderStamp(book),
    at: stampOf(at ?? entryAt(book, position)?.at ?? 0),
    ancestry: all.slice(Math.max(0, count - ANCESTORS_MAX), count).map(shortened),
  });
}

/**
 * A reverted book keeps its id and numbers its rows again. So from the first leadership on, an item's id ends with a
 * hash of facts that never change.
 */
export function changeIdOf(book: Book, presentId: string, change: Change): string {
  const { bookId = presentId, name, index, at, content } = change;
  const id = `${bookId}-${name}`;
  if (index < stateOf.get(book)!.leaderships.firstIndex || content.type === "archiveDeleted") return id;
  const { amount = 0, balance = 0, userId = "" } = content.money ?? {};
  return `${id}-${hex32(hasher.start(0).integer(index).integer(at).integer(amount).integer(balance).text(userId).finish().high)}`;
}

/** Says where a consumer goes on. It only reads, so no cursor can affect the book. */
export function checkCursor(book: Book, presentId: string, text: string): CursorVerdict {
  const cursor = parseCursor(text);
  const { bookId, position, ancestry } = cursor;
  const restored = bookId === presentId ? undefined : afterRestore(book, bookId, position);
  const shared = Math.min(
    sharedIndex(book, cursor, restored),
    (restored?.fromIndex ?? Number.POSITIVE_INFINITY) - 1,
  );
  if (shared < position.index) return { is: "outdated", ...resumeBefore(book, shared + 1, position) };
  if (!isPosition(book, position) && ancestry.length === 0 && restored === undefined)
    return { is: "invalid" };
  if (!hasEntry(book, cursor)) return { is: "outdated", ...FROM_BEGINNING };
  if (restored !== undefined) return { is: "outdated", ...restored };
  // The rows that were searched come after the entry, so they may be of another history. Searching again is harmless.
  const { index, ledger, audit } = position;
  const keepsSearch = ancestry.length === 0 || cursor.searchedIn === leaderStamp(book);
  return { is: "valid", position: keepsSearch ? position : { index, ledger, audit } };
}

/** The last index that the leaderships show both histories to share, or -1 if they show nothing. */
function sharedIndex(
  book: Book,
  { position: { index }, ancestry }: Cursor,
  restored: Resumption | undefined,
): number {
  const { all, firstIndex } = stateOf.get(book)!.leaderships;
  const leadership = ancestry.at(-1)?.id;
  if (leadership === undefined)
    return restored !== undefined || (index < firstIndex && index <= book.index) ? index : -1;
  const leaderships = all.map(shortened);
  const comparison = comparePosition({ index: book.index, leaderships }, { leadership, index }, ancestry);
  if (comparison.is === "contained" || comparison.is === "expired") return index;
  if (!ancestry.some(({ id }) => leaderships.some((own) => own.id === id))) return -1;
  return comparison.is === "diverged" ? comparison.at : book.index;
}

/** This also finds what leaderships cannot: a made-up cursor, or a machine that was reverted with its memory. */
function hasEntry(book: Book, { position, at }: Cursor): boolean {
  if (!isPosition(book, position)) return false;
  const entry = entryAt(book, position);
  if (entry === undefined) return true;
  return entry.index === position.index && (Number(at) === 0 || stampOf(entry.at).startsWith(at));
}

function leaderStamp(book: Book): string {
  return stampOf(Number(shortId(stateOf.get(book)!.leaderships.all.at(-1))));
}

function shortened(leadership: Leadership): Leadership {
  return { id: shortId(leadership), after: leadership.after };
}
