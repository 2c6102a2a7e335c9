// One instance's copy of a book whose storage several instances write. `append` takes only the next number, so a record is
// stored only if its writer had applied all earlier ones. That alone keeps the instances in agreement.

import { decodeCommand } from "../../all-features/declared.ts";
import type { Book } from "../../book.ts";
import { restoreBook } from "../../create-book.ts";
import { mustBe } from "../../kernel/base/arguments.ts";
import { present } from "../../kernel/base/present.ts";
import { type BookmakerEvent, eventsOf } from "../events.ts";
import { checkDigest, Compaction, type JournalEntry } from "../journal.ts";
import { Listeners } from "../listeners.ts";
import { bytesOfSnapshot } from "../snapshot-bytes.ts";
import { endOfFeed } from "../wallet/movements.ts";
import { type Wallet, WalletError } from "../wallet/wallet.ts";
import { warn } from "../warn.ts";
import { type BookStorage, BookStorageError, readable } from "./book-storage.ts";
import {
  digestOf,
  entriesRecord,
  partsOf,
  snapshotRecord,
  type Stored,
  type StoredRecord,
  tailOf,
} from "./records.ts";
import { extensionOf, ReadOnlyError } from "./storage-extension.ts";

/** An attempt fails only if another instance has written first, and each costs a reload. So this many mean overload. */
export const ATTEMPTS_MAX = 10;
/** A call that only reads does not fetch a larger record again, which may be a whole snapshot. */
const REREAD_BYTES_MAX = 16_384;

/** The book as the records up to `last` leave it. */
interface Copy {
  readonly book: Book;
  readonly compaction: Compaction;
  readonly last: StoredRecord;
  /** The last of those records, if they are parts that their writer may still complete. */
  readonly incomplete: Stored;
}

/** Leaves the storage's lock with a rollback, which undoes what the wallet has done. The round's calls can run again. */
export class RoundAbandoned extends Error {}

/** Its caller waits for one method before it calls the next. */
export class SharedLog {
  readonly listeners: Listeners = new Listeners();
  readonly wallet: Wallet | undefined;
  readonly #storage: BookStorage;
  readonly #secret: Uint32Array | undefined;
  /** It is undefined while the book in memory may have something that is not stored. The next call then reloads. */
  #copy: Copy | undefined;
  /** The listeners have had the events up to this record, so a reload does not repeat them. */
  #reported = 0;
  /** The book's index at that record. A snapshot beyond it hides events. */
  #reportedIndex = 0;
  /** The last read has failed, perhaps because it was a snapshot that takes longer to load than the storage's lock lasts. */
  #mayBeFarBehind = false;

  constructor(storage: BookStorage, secret: Uint32Array | undefined) {
    this.#storage = storage;
    this.#secret = secret;
    this.wallet = extensionOf(storage)?.wallet;
  }

  /**
   * Loads the book. An empty storage gets the first book of the instance that is fastest.
   *
   * @param beforeFirst runs inside the lock, and may throw to keep that book from being stored
   */
  async open(
    firstBook: () => Promise<Book>,
    beforeFirst: () => void,
  ): Promise<{ readonly book: Book; readonly isNew: boolean }> {
    let isNew = false;
    for (let attempts = 0; ; attempts++) {
      await readable(() => this.#readNewRecords());
      if (this.#copy !== undefined) {
        await this.wallet?.attach();
        return { book: this.#copy.book, isNew };
      }
      if (attempts === ATTEMPTS_MAX) throw lostRaces();
      const book = await firstBook();
      const snapshot = book.snapshot();
      const record = snapshotRecord(await bytesOfSnapshot(snapshot), snapshot.digest);
      isNew = await this.#locked(async () => {
        const highest = await readable(() => this.#readNewRecords());
        if (this.#copy !== undefined) return false;
        beforeFirst();
        if ((await this.#append(highest, record)) === undefined) return false;
        await this.wallet?.create(endOfFeed(book));
        return true;
      });
    }
  }

  /**
   * Catches up, lets `apply` change the book, and stores the entries that it returns.
   *
   * @param isWrite whether `apply` may return entries, and so needs the storage's lock
   * @returns false if another instance has written first, or `apply` has abandoned the round. Nothing is stored then
   * @throws BookStorageError, whose code is `write_failed` if the entries may be stored
   */
  async write(
    apply: (book: Book) => readonly JournalEntry[] | Promise<readonly JournalEntry[]>,
    isWrite: boolean,
  ): Promise<boolean> {
    // A reload takes long, so it does not hold up the others.
    if (this.#copy === undefined || (isWrite && this.#mayBeFarBehind)) await this.#current(false);
    let written: { readonly copy: Copy; readonly last: StoredRecord } | undefined;
    const work = async (): Promise<boolean> => {
      const copy = await this.#current(isWrite);
      const applied = apply(copy.book);
      const entries = applied instanceof Promise ? await applied : applied;
      if (entries.length === 0) return true;
      this.#copy = undefined;
      copy.compaction.count(entries);
      const last = await this.#append(copy.last.number, entriesRecord(entries, copy.book.digest()));
      if (last !== undefined) written = { copy, last };
      else if (this.wallet !== undefined) throw new RoundAbandoned();
      return last !== undefined;
    };
    let isStored: boolean;
    try {
      isStored = await (isWrite ? this.#locked(work) : work());
    } catch (error) {
      if (error instanceof RoundAbandoned) return false;
      throw error;
    }
    if (written !== undefined) this.#advance(written.copy, written.last);
    return isStored;
  }

  /** Forgets the book in memory, which has a change that will not be stored. */
  discard(): void {
    this.#copy = undefined;
  }

  /** It takes the lock by itself: if that is a transaction, a failure here must not roll back an acknowledged write. */
  async compactIfDue(): Promise<void> {
    if (this.#copy?.compaction.isDue !== true) return;
    try {
      const last = await this.#locked(async () => this.#compact(await this.#current(true)));
      if (last !== undefined) this.#advance(this.#copy, last);
    } catch (error) {
      warn(
        "The book's storage has every write, but could not be compacted.",
        (error instanceof BookStorageError && error.cause) || error,
      );
    }
  }

  /** @returns the last part, if the snapshot was appended in parts */
  async #compact({
    book,
    compaction,
    last: { number },
    incomplete,
  }: Copy): Promise<StoredRecord | undefined> {
    // To overwrite a part would destroy a record that its writer is about to complete.
    if (incomplete.length > 0 || !compaction.takeIfDue()) return undefined;
    const snapshot = book.snapshot();
    const bytes = await bytesOfSnapshot(snapshot);
    compaction.snapshotBytes = bytes.length;
    const record = snapshotRecord(bytes, snapshot.digest);
    const [firstPart] = partsOf(record);
    if (firstPart === record) {
      await this.#storage.replace(number, record);
      return undefined;
    }
    const last = await this.#append(number, record);
    if (last === undefined)
      throw new Error(
        "Another instance has written during the snapshot. A storage with a lock prevents that.",
      );
    // `replace` is the only way to delete, so the first part is written again once the set is complete.
    await this.#storage.replace(number + 1, firstPart!);
    return last;
  }

  #advance(copy: Copy, last: StoredRecord): void {
    this.#copy = { ...copy, last, incomplete: [] };
    [this.#reported, this.#reportedIndex] = [last.number, copy.book.index];
  }

  /** Returns the book with every write that was acknowledged before this call. */
  #current(isWrite: boolean): Promise<Copy> {
    return readable(async () => {
      const before = this.#copy?.book;
      this.#mayBeFarBehind = true;
      await this.#readNewRecords(isWrite);
      this.#mayBeFarBehind = false;
      // Others have probably written during a reload, and a write from that state would lose its race.
      if (this.#copy?.book !== before) await this.#readNewRecords();
      if (this.#copy === undefined) throw new Error("it has been emptied");
      return this.#copy;
    });
  }

  /** @returns the highest number in the storage */
  async #readNewRecords(isWrite = false): Promise<number> {
    const added = await this.#recordsAfterCopy(isWrite);
    const copy = this.#copy;
    const after = copy?.last.number ?? 0;
    const highest = added.at(-1)?.number ?? after;
    if (added.length === 0) return highest;
    // Whatever fails from here on leaves a book that is only partly updated.
    this.#copy = undefined;
    const known = copy?.incomplete ?? [];
    const { snapshot, batches, digest, incomplete } = tailOf([...known, ...added], after - known.length);
    const base =
      snapshot === undefined
        ? copy
        : {
            book: await restoreBook([snapshot], present("secret", this.#secret)),
            compaction: new Compaction({ snapshot, entries: [] }),
          };
    if (base === undefined) return highest;
    const { book, compaction } = base;
    const hasMissed = book.index > this.#reportedIndex || this.#reported === Number.POSITIVE_INFINITY;
    const events: BookmakerEvent[][] = hasMissed ? [[{ type: "reload" }]] : [];
    for (const { number, entries } of batches) {
      const applied = entries.map(({ command, ...entry }) => book.apply(decodeCommand(command), entry));
      compaction.count(entries);
      if (number <= this.#reported || this.listeners.isEmpty) continue;
      const changes = applied.flatMap((each) => each.events);
      events.push(eventsOf(book, changes, book.at));
    }
    if (digest !== undefined) checkDigest(book, digest);
    this.#copy = { book, compaction, last: added.at(-1)!, incomplete };
    [this.#reported, this.#reportedIndex] = [highest, book.index];
    this.listeners.tell(events.flat(), Promise.resolve());
    return highest;
  }

  /**
   * Also reads the copy's last record again. A database that was restored gives the same numbers to other records, and
   * entries on top of those would leave a storage that nobody can open. The copy is dropped then.
   */
  async #recordsAfterCopy(isWrite: boolean): Promise<Stored> {
    const copy = this.#copy;
    if (copy === undefined) return await this.#read(0);
    const { number, bytes } = copy.last;
    if (!isWrite && bytes.length > REREAD_BYTES_MAX) return await this.#read(number);
    const records = await this.#read(number - 1);
    const [first] = records;
    // A later snapshot has deleted the record.
    if (first !== undefined && first.number !== number) return records;
    this.#copy = undefined;
    if (first !== undefined && isLastOf(copy, first.bytes)) {
      this.#copy = { ...copy, last: first };
      return records.slice(1);
    }
    warn(
      "The storage has lost writes that this instance has seen, as after a restore. The book is loaded again.",
    );
    this.#reported = Number.POSITIVE_INFINITY;
    return await this.#read(0);
  }

  async #read(after: number): Promise<Stored> {
    // A storage may ignore the argument. A number that is not one must reach the check of the records.
    return [...(await this.#storage.read(after))].filter(({ number }) => !(number <= after));
  }

  /**
   * A set of parts that loses a race is abandoned, and readers skip it.
   *
   * @returns the last part, or undefined if another instance has taken one of the numbers
   */
  async #append(after: number, record: Uint8Array<ArrayBuffer>): Promise<StoredRecord | undefined> {
    let last: StoredRecord | undefined;
    for (const bytes of partsOf(record)) {
      last = { number: (last?.number ?? after) + 1, bytes };
      let isStored: unknown;
      try {
        isStored = await this.#storage.append(last.number, bytes);
      } catch (cause) {
        throw unknownOutcome(cause);
      }
      if (isStored === false) return undefined;
      if (isStored !== true)
        throw new BookStorageError("write_failed", mustBe("The result of append", "true or false", isStored));
    }
    return last;
  }

  /** Returns only after `work` has ended, also if the lock gives up on it earlier. */
  async #locked<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#storage.lock === undefined) return await work();
    let working: Promise<Result> | undefined;
    let isOver = false;
    let failure: { readonly cause: unknown } | undefined;
    try {
      await this.#storage.lock(async () => {
        if (isOver || working !== undefined)
          throw new Error("lock must run its work once, before it settles");
        await (working = work());
      });
    } catch (cause) {
      failure = { cause };
    }
    isOver = true;
    if (working === undefined && failure?.cause instanceof WalletError) throw failure.cause;
    if (working === undefined)
      throw new BookStorageError(
        "storage_busy",
        failure?.cause instanceof ReadOnlyError
          ? "The write did not happen, and can be retried later"
          : "The storage's lock was not granted, so nothing was done",
        failure?.cause,
      );
    const result = await working;
    if (failure !== undefined) throw unknownOutcome(failure.cause);
    return result;
  }
}

/** A snapshot may have replaced the record. It has other bytes, but the same digest. */
function isLastOf({ book, last }: Copy, bytes: Uint8Array): boolean {
  const digest = digestOf(bytes);
  if (digest !== undefined) return digest === book.digest();
  return bytes.length === last.bytes.length && bytes.every((byte, at) => byte === last.bytes[at]);
}

export function lostRaces(): BookStorageError {
  return new BookStorageError(
    "storage_busy",
    `Other instances have written first ${ATTEMPTS_MAX} times, so nothing was done. Retry later. A storage with a lock prevents this.`,
  );
}

function unknownOutcome(cause: unknown): BookStorageError {
  return new BookStorageError(
    "write_failed",
    "The write may or may not be stored, so retry only with the same key",
    cause,
  );
}
