import { BookCopy, NO_SNAPSHOT, type Place } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";

/**
 * A place has several books after a restore, or after a service started again with empty data. The newest is then not
 * always the wanted one, so it is taken only if it also has the most entries.
 */
export async function chooseBook(place: Place, id: string | undefined): Promise<BookCopy> {
  const copies = await BookCopy.allIn(place);
  if (copies.length === 0) throw new CommandError("there is no backup at this address");
  const named = copies.find((copy) => copy.id === id || (id === undefined && copies.length === 1));
  if (named !== undefined) return named;
  const books = await Promise.all(
    copies.map(async (copy) => ({
      copy,
      end: await copy.endAfter((await copy.snapshots()).at(-1) ?? NO_SNAPSHOT),
      // The accounts are copied for as long as a book runs, also while it is idle.
      ranUntil: (await copy.accounts()).at(-1)?.at ?? 0,
    })),
  );
  const [newest, ...others] = books.toSorted((a, b) => b.ranUntil - a.ranUntil);
  if (
    id === undefined &&
    newest !== undefined &&
    others.every(({ end, ranUntil }) => end < newest.end && ranUntil < newest.ranUntil)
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
