// A book that moves its backup leaves a note at the old address. The copy there is old, and a mark there ends no book.
import { BookNotes, type Place, receiptKeyOf, rivalsIn } from "@quorumbook/node-server/operations";
import type { Opener } from "./backup-key.ts";
import { lineOf } from "./line-of-books.ts";
import type { Source } from "./open-source.ts";
import { NeedsOption } from "./needs-option.ts";

export class BackupMoved extends NeedsOption {
  /** The new address, if the book has signed the note and still has a backup. */
  readonly to: string | undefined;

  constructor(message: string, to: string | undefined) {
    super(message);
    this.to = to;
  }
}

/** @throws BackupMoved if the last book of the source's line has left this place */
export async function refuseMoved(
  place: Place,
  source: Pick<Source, "keys" | "bookId">,
  open: Opener,
): Promise<void> {
  const all = await Array.fromAsync(await BookNotes.allIn(place), async (notes) => ({
    id: notes.id,
    note: await notes.read("store"),
  }));
  if (all.every(({ note }) => note?.says.movedTo === undefined)) return;
  const keyFile = (await source.keys()).keys?.receiptKey;
  const rivals =
    keyFile === undefined
      ? []
      : await rivalsIn(place, [receiptKeyOf(keyFile)], {
          from: source.bookId,
          line: await lineOf(place, open, keyFile),
        });
  const ids = keyFile === undefined ? [source.bookId] : rivals.map(({ notes }) => notes.id);
  const last = all
    .filter(({ id }) => ids.includes(id))
    .toSorted((a, b) => (a.note?.says.at ?? 0) - (b.note?.says.at ?? 0))
    .at(-1)?.note;
  if (last?.says.movedTo === undefined) return;
  const { at, movedTo } = last.says;
  // A rotation may have come between the last copy and the note, so even an unknown signature stops the restore.
  const isSigned = rivals.some(({ key }) => last.isSignedBy(key));
  const advice = !isSigned
    ? "The note's signature cannot be checked, so look the new address up in your own records"
    : movedTo === ""
      ? "The book has continued without a backup"
      : `Restore from ${movedTo}, with that address as QUORUMBOOK_BACKUP_URL`;
  throw new BackupMoved(
    `a note says that the backup has moved away from ${place.address} at ${new Date(at).toISOString()}. Nothing was changed. ${advice}.\n` +
      "Only if that book will never run again, and you have no newer copy, add --ignore-move",
    (isSigned && movedTo) || undefined,
  );
}
