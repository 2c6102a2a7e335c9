// Writes a book's entries to its owner's storage. The book runs ahead in memory, and each answer waits until all that it could
// show is stored. So the acts that arrive during one write share the next one.

import type { Book } from "../../book.ts";
import { mustBe } from "../../kernel/base/arguments.ts";
import type { BookSnapshot } from "../../kernel/snapshot/encode-snapshot.ts";
import { Compaction, type Contents, type Journal, type JournalEntry } from "../journal.ts";
import { Listeners } from "../listeners.ts";
import { furtherAttempts } from "../own-keys.ts";
import { BYTES_MAX } from "../record-sizes.ts";
import { bytesOfSnapshot } from "../snapshot-bytes.ts";
import type { UpgradeWeek } from "../upgrade-week.ts";
import { WalletError } from "../wallet/wallet.ts";
import { warn } from "../warn.ts";
import { type BookStorage, BookStorageError } from "./book-storage.ts";
import { entriesRecord, partsOf, snapshotRecord } from "./records.ts";
import { extensionOf, ReadOnlyError } from "./storage-extension.ts";

/** A storage that hangs must not fill the memory with waiting calls. */
const WAITING_MAX = 10_000;
/** A settlement calls a listener for each bet at once. Each may make this many calls, on top of that limit. */
const CALLS_PER_LISTENER = 8;

/** The entries that will be one record. */
class Batch {
  readonly entries: JournalEntry[] = [];
  digest = "";
  /** One of its callers has no key to retry with, so an unknown outcome is worth some further attempts. */
  insists = false;
  resolve!: () => void;
  reject!: (error: Error) => void;
  readonly stored = new Promise<void>((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });
}

export class StorageJournal implements Journal {
  readonly listeners: Listeners = new Listeners();
  readonly week: UpgradeWeek;
  readonly #storage: BookStorage;
  readonly #book: Book;
  readonly #compaction: Compaction;
  /** The number of the last record. */
  #number: number;
  #keptIndex: number;
  #next: Batch | undefined;
  #stored: Promise<void> = Promise.resolve();
  /** It settles when all batches and snapshots so far are done with. */
  #writing: Promise<void> = Promise.resolve();
  #waiting = 0;
  #isClosed = false;
  /** No write has succeeded since the book was opened, so its last record may come from a commit that was never confirmed. */
  #mayBeUnconfirmed: boolean;
  #failure: BookStorageError | WalletError | undefined;

  /** @param book it has applied all of the contents, which end with the record `number` */
  constructor(storage: BookStorage, book: Book, contents: Contents, number: number, week: UpgradeWeek) {
    this.week = week;
    this.#storage = storage;
    this.#book = book;
    this.#compaction = new Compaction(contents);
    this.#number = number;
    this.#keptIndex = book.index;
    this.#mayBeUnconfirmed = extensionOf(storage) !== undefined;
  }

  /**
   * Makes a call now, and gives its answer or its refusal once all acts up to it are stored.
   *
   * @param isWrite such a call needs a confirmed storage even without entries, because it may be a retry that finds its write done
   */
  async answer<Result>(call: () => Result, isWrite = false, hasOwnKey = false): Promise<Awaited<Result>> {
    this.check();
    checkWaiting(this.#waiting, this.listeners);
    this.#waiting++;
    const result = (async () => call())();
    if (isWrite && this.#mayBeUnconfirmed) this.#next ??= this.#newBatch();
    if (hasOwnKey && this.#next !== undefined) this.#next.insists = true;
    const stored = this.#stored;
    await Promise.allSettled([result, stored]);
    this.#waiting--;
    await stored;
    return await result;
  }

  check(): void {
    // A command that threw half-way has left a book whose digest no replay would reach.
    this.#isClosed ||= this.#book.index !== this.#keptIndex;
    if (this.#isClosed)
      throw new BookStorageError("book_closed", "The book is closed, so open it again", this.#failure);
  }

  keep(entries: readonly JournalEntry[]): void {
    if (entries.at(-1)?.index !== this.#book.index) return;
    this.#keptIndex = this.#book.index;
    const batch = (this.#next ??= this.#newBatch());
    for (const entry of entries) batch.entries.push(entry);
    batch.digest = this.#book.digest();
  }

  stored(): Promise<void> {
    return this.#stored;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#writing;
  }

  #newBatch(): Batch {
    const batch = new Batch();
    this.#stored = batch.stored;
    this.#writing = this.#writing.then(() => this.#write(batch));
    return batch;
  }

  async #write(batch: Batch): Promise<void> {
    this.#next = undefined;
    if (this.#failure !== undefined) return batch.reject(this.#failure);
    this.#compaction.count(batch.entries);
    // Only at this moment is the book exactly what the batch leaves.
    const snapshot =
      batch.entries.length > 0 && this.#book.index === this.#keptIndex && this.#compaction.takeIfDue()
        ? this.#book.snapshot()
        : undefined;
    try {
      if (batch.entries.length === 0) await this.#confirm();
      else await this.#append(entriesRecord(batch.entries, batch.digest), batch.insists);
    } catch (error) {
      this.#isClosed = true;
      this.#failure = error as BookStorageError | WalletError;
      return batch.reject(this.#failure);
    }
    this.#mayBeUnconfirmed = false;
    // The process may be frozen as soon as its call returns, so the snapshot comes first.
    if (snapshot !== undefined) await this.#compact(snapshot);
    batch.resolve();
  }

  async #confirm(): Promise<void> {
    try {
      await extensionOf(this.#storage)?.confirm();
    } catch (cause) {
      throw failedWrite(cause);
    }
  }

  /** If a part is stored although its append throws, the next append has a taken number, and the book closes. */
  async #append(record: Uint8Array<ArrayBuffer>, insists = false): Promise<void> {
    for (const part of partsOf(record)) {
      try {
        await appendRecord(this.#storage, this.#number + 1, part);
      } catch (error) {
        const { code, cause } = error as BookStorageError;
        const isUnknown = code === "write_failed" && cause !== undefined && !(cause instanceof ReadOnlyError);
        if (!insists || !isUnknown || !(await this.#appendAgain(this.#number + 1, part))) throw error;
      }
      this.#number++;
    }
  }

  /** @returns whether the record is known to be stored, by the first attempt or by a further one */
  async #appendAgain(number: number, bytes: Uint8Array<ArrayBuffer>): Promise<boolean> {
    for (const attempts = furtherAttempts(); (await attempts.next()).done !== true;) {
      try {
        const isStored: unknown = await this.#storage.append(number, bytes);
        if (isStored === true) return true;
        const stored = (await this.#storage.read(number - 1)).find((record) => record.number === number);
        return stored?.bytes.length === bytes.length && stored.bytes.every((byte, at) => byte === bytes[at]);
      } catch {
        // The storage is still out of reach.
        continue;
      }
    }
    return false;
  }

  async #compact(snapshot: BookSnapshot): Promise<void> {
    try {
      const bytes = await bytesOfSnapshot(snapshot);
      this.#compaction.snapshotBytes = bytes.length;
      const record = snapshotRecord(bytes, snapshot.digest);
      if (record.length <= BYTES_MAX.record) {
        await this.#storage.replace(this.#number, record);
        return;
      }
      const [firstPart] = partsOf(record);
      const firstNumber = this.#number + 1;
      await this.#append(record);
      // `replace` is the only way to delete, so the first part is written again once the set is complete.
      await this.#storage.replace(firstNumber, firstPart!);
    } catch (error) {
      warn(
        "The book's storage has every act, but could not be compacted.",
        (error instanceof BookStorageError && error.cause) || error,
      );
    }
  }
}

/** @throws BookStorageError `storage_busy` if no further call may wait */
export function checkWaiting(waiting: number, listeners: Listeners): void {
  if (waiting >= WAITING_MAX + CALLS_PER_LISTENER * listeners.runningPeak)
    throw new BookStorageError(
      "storage_busy",
      `${waiting} calls wait for the storage already. Try again later.`,
    );
}

/** @throws BookStorageError; WalletError if the book has a wallet, which this instance lacks */
export async function appendRecord(
  storage: BookStorage,
  number: number,
  bytes: Uint8Array<ArrayBuffer>,
): Promise<void> {
  let isStored: unknown;
  try {
    isStored = await storage.append(number, bytes);
  } catch (cause) {
    throw failedWrite(cause);
  }
  if (isStored === false)
    throw new BookStorageError(
      "storage_in_use",
      "Another writer has changed the storage, so this book is closed. Only one process at a time can run a book.",
    );
  if (isStored !== true)
    throw new BookStorageError("write_failed", mustBe("The result of append", "true or false", isStored));
}

/** The book in memory has the write already, so it closes in both cases. Apps open it again when they see this code. */
function failedWrite(cause: unknown): BookStorageError | WalletError {
  if (cause instanceof WalletError) return cause;
  return cause instanceof ReadOnlyError
    ? new BookStorageError("write_failed", "The write did not happen, and the book is closed", cause)
    : new BookStorageError("write_failed", "The act may or may not be stored, so the book is closed", cause);
}
