// What `restore` knows and the restored book does not. It leaves that in each node's folder, and the first leader logs it.
// The book notices a restore without a note too, and then counts the time from its last entry.
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  type Book,
  CodecError,
  decodeCommand,
  type Dropped,
  type NameBook,
  SYSTEM,
  unixMillis,
} from "@quorumbook/betting-core";
import { DROPPED_MAX, encodeCommand } from "@quorumbook/betting-core/internal";
import { readDisposable, writeDurably } from "@quorumbook/raft-store/platform";
import type { StopRecord } from "@quorumbook/server-kit";
import { Type } from "typebox";
import { compileGuard } from "../../contract/validation.ts";
import { bookIdOf } from "./book-id.ts";
import type { LaterProtection } from "./regain-protections.ts";

const FILE = "restore-note.json";

/** What staff had closed by the backup's end, although the restored entries end earlier. */
export interface Closed {
  readonly stop?: Pick<StopRecord, "at" | "reasons">;
  readonly membersOnly?: boolean;
}

export interface RestoreNote {
  /** The last entry that was restored. */
  readonly index: number;
  /** The old book logged nothing more until this time. */
  readonly completeUntil?: number | undefined;
  readonly dropped?: readonly Dropped[] | undefined;
  readonly closed?: Closed | undefined;
  /** These give customers back what protected them at the backup's end. */
  readonly protections?: readonly LaterProtection[] | undefined;
  /** It also counts for a book without a name. Such a book may have run on for years beside a note that lacks this. */
  readonly bindsUnnamed?: boolean | undefined;
}

const Whole = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
/** A value that the log cannot decode would stop every node. */
const Note = Type.Object({
  index: Whole,
  completeUntil: Type.Optional(Whole),
  bindsUnnamed: Type.Optional(Type.Boolean()),
  closed: Type.Optional(
    Type.Object({
      stop: Type.Optional(
        Type.Object({ at: Whole, reasons: Type.Array(Type.String({ maxLength: 1_000 }), { maxItems: 8 }) }),
      ),
      membersOnly: Type.Optional(Type.Boolean()),
    }),
  ),
  protections: Type.Optional(
    Type.Array(
      Type.Object({
        command: Type.String({ description: "Its bytes in base64" }),
        waitsForReturn: Type.Optional(Type.Boolean()),
      }),
    ),
  ),
  dropped: Type.Optional(
    Type.Array(
      Type.Object({
        kind: Type.Enum(["exclusion", "limits", "result"]),
        at: Whole,
        subject: Type.String({ maxLength: 100 }),
        detail: Type.String({ maxLength: 200 }),
      }),
    ),
  ),
});

export async function writeRestoreNote(dataDir: string, note: RestoreNote): Promise<void> {
  const protections = note.protections?.map(({ command, waitsForReturn }) => ({
    command: encodeCommand(command).toBase64(),
    waitsForReturn,
  }));
  await writeDurably(join(dataDir, FILE), JSON.stringify({ ...note, protections, bindsUnnamed: true }));
}

export async function readRestoreNote(
  dataDir: string,
  onWarning: (message: string) => void,
): Promise<RestoreNote | undefined> {
  const path = join(dataDir, FILE);
  if (!existsSync(path)) return undefined;
  // The book can do without it, so damage stops no start.
  const note = readDisposable(path);
  try {
    if (compileGuard(Note).accepts(note))
      return {
        ...note,
        dropped: note.dropped?.map((each) => ({ ...each, at: unixMillis(each.at) })),
        protections: note.protections?.map((each) => ({
          ...each,
          command: decodeCommand(Uint8Array.fromBase64(each.command)),
        })),
      };
  } catch (error) {
    if (!(error instanceof CodecError || error instanceof SyntaxError)) throw error;
  }
  onWarning(
    `${path} cannot be read, so the book will neither list what its restore has dropped, nor regain later exclusions and limits`,
  );
  return undefined;
}

/**
 * A book whose mark was lifted lacks what its successor did, just as a restored book lacks its last moments. It keeps its
 * `Book-Id`, so the leader gives the gap a name of its own for one entry. That name also shows that the gap was noted.
 *
 * @returns the command that notes the gap, unless there is none or the book has noted it
 */
export function gapCommand(book: Book, gapFrom: number | undefined): NameBook | undefined {
  if (gapFrom === undefined || book.name === undefined) return undefined;
  const completeUntil = Math.floor(gapFrom);
  const name = completeUntil.toString(16).padStart(16, "0");
  if (book.restores().some(({ bookId }) => bookId === name)) return undefined;
  return nameBookCommand(book, name, { index: book.index, completeUntil });
}

/** A note from before the book's present name belongs to an earlier restore. */
export function dueNote(
  { name }: Book,
  bookId: string,
  found: RestoreNote | undefined,
): RestoreNote | undefined {
  return found && (found.index >= (name?.index ?? 0) || name?.bookId === formerId(bookId))
    ? found
    : undefined;
}

/** Only a second name notes a restore, so the oldest books first get one for the time before it. */
function formerId(bookId: string): string {
  return bookIdOf(`before ${bookId}`);
}

export function nameBookCommand(book: Book, bookId: string, found?: RestoreNote): NameBook {
  const { name, at } = book;
  const note = dueNote(book, bookId, found);
  const { completeUntil = at, dropped = [] } = note ?? {};
  return {
    type: "nameBook",
    actor: SYSTEM,
    bookId: name === undefined && note?.bindsUnnamed === true ? formerId(bookId) : bookId,
    completeUntil: unixMillis(completeUntil),
    dropped: dropped.slice(0, DROPPED_MAX),
    droppedCount: dropped.length,
  };
}
