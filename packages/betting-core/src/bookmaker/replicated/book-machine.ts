// The state machine that every node runs. Its whole state is the book, and its snapshots are the bytes of `save`.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { createBook, restoreBook } from "../../create-book.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { PREVIOUS_BOOK_VERSION } from "../../kernel/base/versions.ts";
import type { BookOptions } from "../../kernel/state.ts";
import { verifySnapshot } from "../../verify-snapshot.ts";
import { eventsOf } from "../events.ts";
import { Listeners } from "../listeners.ts";
import { execute, type Executed } from "../transaction.ts";
import { type LogEntry, stateOfSubject } from "./log-entry.ts";
import type { BookMachineOptions } from "./replicated-log.ts";

export class BookMachine {
  /**
   * A restart replays at most 4 MiB of log, or an eighth of the book's size. A byte of log takes several times as long to
   * replay as a byte of snapshot to load. Snapshots in turn cost about eight bytes for each byte of log, at any size.
   */
  readonly snapshotPolicy = { afterBytes: 4_194_304, afterShare: 0.125, beforeBackup: true };
  readonly listeners: Listeners = new Listeners();
  /** A snapshot from the leader replaces it. */
  book: Book;
  /** The book of the option `from`. It is too large for a log entry, so each node brings its own copy. */
  backup: Book | undefined;
  /**
   * The book's index after the newest write of an older program that this node has applied. Such a program names the
   * book's version in every transaction. While the week before an upgrade runs, this one does not.
   */
  lastOlderWrite = 0;
  readonly #options: BookOptions;

  constructor(options: BookOptions, backup: Book | undefined) {
    this.#options = options;
    this.book = createBook(undefined, options);
    this.backup = backup;
  }

  get isOpen(): boolean {
    return stateOf.get(this.book)!.counters.opened || this.book.index > 0;
  }

  /** @returns undefined if no transaction ran */
  apply({ command: entry, at }: { readonly command: LogEntry; readonly at: number }): Executed | undefined {
    if ("backup" in entry) {
      if (!this.isOpen) this.#adoptBackup(entry.backup);
      return undefined;
    }
    const { book, listeners } = this;
    const { transaction, precondition } = entry;
    if (precondition !== undefined && stateOfSubject(book, precondition.subject) !== precondition.state)
      return undefined;
    const executed = execute(book, transaction, trusted<UnixMillis>(Math.max(at, book.at)));
    if (transaction.version === PREVIOUS_BOOK_VERSION) this.lastOlderWrite = book.index;
    if (!listeners.isEmpty)
      listeners.tell(eventsOf(book, executed.events.flat(), book.at), Promise.resolve());
    return executed;
  }

  snapshot(): ReturnType<BookMachineOptions["machine"]["snapshot"]> {
    const snapshot = this.book.snapshot();
    return { encode: () => snapshot.encode(), verify: verifySnapshot };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.book = await restoreBook(chunks, this.#options);
    this.listeners.tell([{ type: "reload" }], Promise.resolve());
  }

  digest(): string {
    return this.book.digest();
  }

  #adoptBackup(fingerprint: string): void {
    if (this.backup === undefined || fingerprintOf(this.backup) !== fingerprint)
      throw new Error('this cluster began with a backup, so start this node with the same bytes in "from"');
    this.book = this.backup;
  }
}

/** The digest alone leaves out the position, the time and the version. */
export function fingerprintOf(book: Book): string {
  return `${book.digest()} ${book.index} ${book.at} ${book.version}`;
}
