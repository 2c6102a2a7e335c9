import { BookCopy, NO_SNAPSHOT, type Place } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import { isPast, type Target } from "./target.ts";

/**
 * A place has several books after a restore, a rehearsal, or a start with empty data. The newest is then not always the
 * wanted one. So it is taken only if it begins where all others had ended, both in the log and in time. A target before
 * that beginning belongs to the books that it continues.
 */
export async function chooseBook(place: Place, id: string | undefined, target: Target): Promise<BookCopy> {
  const copies = await BookCopy.allIn(place);
  if (copies.length === 0) throw new CommandError("there is no backup at this address");
  const named = copies.find((copy) => copy.id === id || (id === undefined && copies.length === 1));
  if (named !== undefined) return named;
  const books = (await Promise.all(copies.map(extentOf))).toSorted((a, b) => b.ranUntil - a.ranUntil);
  for (const [position, { copy, start, ranFrom }] of id === undefined ? books.entries() : []) {
    const others = books.slice(position + 1);
    if (!others.every(({ end, ranUntil }) => end <= start.index && ranUntil < ranFrom)) break;
    if (others.length === 0 || !isPast(start, target)) return copy;
  }
  const rows = books.map(({ copy, start, end, ranFrom, ranUntil }) => [
    copy.id,
    `${start.index} to ${end}`,
    ...[ranFrom, ranUntil].map((at) => (at === 0 ? "–" : new Date(at).toISOString())),
  ]);
  throw new CommandError(
    `this address has these books:\n${table([["book", "entries", "copied from", "until"], ...rows])}\nChoose one with --book ID`,
  );
}

async function extentOf(copy: BookCopy) {
  const [snapshots, accounts, start] = await Promise.all([
    copy.snapshots(),
    copy.accounts(),
    copy.beginning(),
  ]);
  return {
    copy,
    start,
    end: (await copy.endAfter(snapshots.at(-1) ?? NO_SNAPSHOT)).index,
    // The accounts are copied for as long as a book runs, also while it is idle.
    ranFrom: accounts[0]?.at ?? 0,
    ranUntil: accounts.at(-1)?.at ?? 0,
  };
}
