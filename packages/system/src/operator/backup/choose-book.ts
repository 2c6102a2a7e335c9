import { BookCopy, BookNotes, isPartOf, NO_SNAPSHOT, type Place } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { isPast, type Target } from "./target.ts";

export type Extent = Awaited<ReturnType<typeof extentOf>>;

/** No book at the address is the obvious one. */
export class SeveralBooks extends CommandError {
  readonly books: readonly Extent[];

  constructor(books: readonly Extent[]) {
    super(`this address has these books:\n${booksTable(books)}\nChoose one with --book ID`);
    this.books = books;
  }
}

/**
 * A place has several books after a restore, a rehearsal, or a start with empty data. Marks say which book replaced
 * which. Without them the newest is not always the wanted one. So it is taken only if it begins where all others had
 * ended, both in the log and in time. A target before a book's beginning belongs to the book before it.
 */
export async function chooseBook(place: Place, id: string | undefined, target: Target): Promise<BookCopy> {
  const copies = await BookCopy.allIn(place);
  const named = copies.find((copy) => copy.id === id || (id === undefined && copies.length === 1));
  if (named !== undefined) return named;
  const all = await booksIn(place);
  // A book that burnt before its first upload continues nothing.
  const books = all.filter(({ end }) => end > 0);
  const heads = books.filter(({ mark }) => !books.some(({ copy }) => copy.id === mark?.successor));
  for (const [position, head] of id === undefined ? heads.entries() : []) {
    const others = heads.slice(position + 1);
    if (!others.every((other) => continues(head, other) && other.ranUntil < head.ranFrom)) break;
    const book = goBack(head, books, target);
    if (others.length === 0 || !isPast(book.start, target)) return book.copy;
  }
  throw new SeveralBooks(all);
}

/** Lists the book that ran last first. @throws CommandError if there is none */
export async function booksIn(place: Place): Promise<Extent[]> {
  const copies = await BookCopy.allIn(place);
  if (copies.length === 0) throw new CommandError("there is no backup at this address");
  return (await Promise.all(copies.map(extentOf))).toSorted((a, b) => b.ranUntil - a.ranUntil);
}

export function booksTable(books: readonly Extent[]): string {
  const rows = books.map(({ copy, start, end, ranFrom, ranUntil, from, mark }) => [
    copy.id,
    `${start.index} to ${end}`,
    ...[ranFrom, ranUntil].map((at) => (at === 0 ? "–" : new Date(at).toISOString())),
    from ?? "–",
    mark === undefined ? "–" : (mark.successor ?? "a restore"),
  ]);
  return table([["book", "entries", "copied from", "until", "restored from", "replaced by"], ...rows]);
}

/** Objects from before version 8 have no position, so only their indexes can be compared. */
function continues({ start, end, leaderships }: Extent, other: Extent): boolean {
  if (other.position === undefined || leaderships === undefined) return other.end <= start.index;
  return isPartOf({ index: end, leaderships }, other.position);
}

/** A time belongs to the book that ran then. An index belongs to the book that this one was restored from. */
function goBack(book: Extent, books: readonly Extent[], target: Target): Extent {
  const earlier = books.filter(({ ranFrom }) => ranFrom < book.ranFrom);
  const before =
    target.time !== undefined && target.time < book.ranFrom
      ? earlier.find(({ mark }) => mark?.successor === book.copy.id)
      : earlier.find(({ copy }) => copy.id === book.from && isPast(book.start, target));
  return before === undefined ? book : goBack(before, books, target);
}

async function extentOf(copy: BookCopy) {
  const notes = new BookNotes(copy.place, copy.id);
  const [snapshots, accounts, start, sign, began, mark] = await Promise.all([
    copy.snapshots(),
    copy.accounts(),
    copy.beginning(),
    notes.lastSign(),
    notes.read("began"),
    notes.mark(),
  ]);
  // Release 0.2.0 writes no sign of life, but copies the accounts for as long as it runs.
  const times = [accounts[0]?.at, accounts.at(-1)?.at, sign?.at, began?.says.at].flatMap((at) => at ?? []);
  const { index: end, position } = await copy.endAfter(snapshots.at(-1) ?? NO_SNAPSHOT);
  const newest = (await notes.announcements()).at(-1);
  return {
    copy,
    start,
    end,
    position,
    leaderships: newest && (await notes.readAnnouncement(newest))?.says.leaderships,
    ranFrom: times.length === 0 ? 0 : Math.min(...times),
    ranUntil: Math.max(0, ...times),
    from: began?.says.from,
    mark,
  };
}
