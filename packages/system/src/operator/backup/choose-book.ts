import { BookCopy, NO_SNAPSHOT, type Place } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";

/**
 * A place has several books after a restore, a rehearsal, or a start with empty data. The newest is then not always the
 * wanted one. So it is taken only if it begins where all others had ended, both in the log and in time.
 */
export async function chooseBook(place: Place, id: string | undefined): Promise<BookCopy> {
  const copies = await BookCopy.allIn(place);
  if (copies.length === 0) throw new CommandError("there is no backup at this address");
  const named = copies.find((copy) => copy.id === id || (id === undefined && copies.length === 1));
  if (named !== undefined) return named;
  const books = await Promise.all(copies.map(extentOf));
  const [newest, ...others] = books.toSorted((a, b) => b.ranUntil - a.ranUntil);
  if (
    id === undefined &&
    newest !== undefined &&
    others.every(({ end, ranUntil }) => end <= newest.start && ranUntil < newest.ranFrom)
  )
    return newest.copy;
  const rows = books.map(({ copy, end, ranUntil }) => [
    copy.id,
    String(end),
    ranUntil === 0 ? "–" : new Date(ranUntil).toISOString(),
  ]);
  throw new CommandError(
    `this address has these books:\n${table([["book", "last entry", "ran until"], ...rows])}\nChoose one with --book ID`,
  );
}

async function extentOf(copy: BookCopy) {
  const [snapshots, accounts] = await Promise.all([copy.snapshots(), copy.accounts()]);
  const oldest = await copy.entriesAfter(NO_SNAPSHOT).next();
  return {
    copy,
    start: oldest.done !== true && oldest.value.first === 1 ? 0 : (snapshots[0]?.index ?? 0),
    end: (await copy.endAfter(snapshots.at(-1) ?? NO_SNAPSHOT)).index,
    // The accounts are copied for as long as a book runs, also while it is idle.
    ranFrom: accounts[0]?.at ?? 0,
    ranUntil: accounts.at(-1)?.at ?? 0,
  };
}
