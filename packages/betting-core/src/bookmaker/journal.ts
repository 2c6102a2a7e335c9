// What a book in a file and a book in its owner's storage have in common.

import { decodeCommand } from "../all-features/declared.ts";
import type { Book } from "../book.ts";
import { restoreBook } from "../create-book.ts";
import type { Entry } from "../kernel/apply/apply.ts";
import { present } from "../kernel/base/present.ts";
import type { UpgradeWeek } from "./upgrade-week.ts";

/** An entry with the bytes of its command. */
export interface JournalEntry extends Required<Pick<Entry, "index" | "at" | "version">> {
  readonly command: Uint8Array;
}

/** Where a `Bookmaker` keeps its entries, so that it need not know about files. */
export interface Journal {
  readonly week: UpgradeWeek;
  /** Stores all of these entries or none. The book has already applied them. Without `stored`, they are durable on return. */
  keep(entries: readonly JournalEntry[]): void;
  /** Is called before the book applies a write. It may throw to prevent that. */
  beforeWrite?(): void;
  /** Resolves once all entries so far are durable. */
  stored?(): Promise<void>;
  /** @throws Error if the book may have something that is not stored, and so must give no more answers */
  check(): void;
}

/** A snapshot, and the entries that came after it. */
export interface Contents {
  readonly snapshot: Uint8Array;
  readonly entries: readonly JournalEntry[];
  /** The digest of the book after the last entry. */
  readonly digest: string;
}

/** Each entry has its version, so a later release decides it as this one did. */
export async function replayed(
  { snapshot, entries, digest }: Contents,
  secret: Uint32Array | undefined,
): Promise<Book> {
  const book = await restoreBook([snapshot], present("secret", secret));
  for (const { command, ...entry } of entries) book.apply(decodeCommand(command), entry);
  checkDigest(book, digest);
  return book;
}

export function checkDigest(book: Book, digest: string): void {
  if (book.digest() !== digest)
    throw new Error("it is damaged, because its entries lead to another book than the one that was saved");
}

/** Entries of this size replay in some tens of milliseconds, so a snapshot would gain nothing. */
const LOG_BYTES_MIN = 65_536;
/** An entry takes about so many bytes besides its command. */
const ENTRY_BYTES = 20;

/** A snapshot is due once the entries are as large as the last one. So its cost for each act does not grow with the book. */
export class Compaction {
  /** The size of the last snapshot. */
  snapshotBytes: number;
  #logBytes = 0;

  constructor({ snapshot, entries }: Omit<Contents, "digest">) {
    this.snapshotBytes = snapshot.length;
    this.count(entries);
  }

  count(entries: readonly JournalEntry[]): void {
    for (const { command } of entries) this.#logBytes += command.length + ENTRY_BYTES;
  }

  get isDue(): boolean {
    return this.#logBytes >= Math.max(LOG_BYTES_MIN, this.snapshotBytes);
  }

  /** Whether a snapshot is due. If so, the count begins again. */
  takeIfDue(): boolean {
    const { isDue } = this;
    if (isDue) this.#logBytes = 0;
    return isDue;
  }
}
