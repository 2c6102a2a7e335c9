// Serves the calls of one instance in rounds. A round catches up, runs the calls that were waiting when it began, and stores
// their entries as one record. If another instance has written first, the calls run again on the newer book.

import type { Book } from "../../book.ts";
import type { ClockOptions } from "../book-clock.ts";
import { Bookmaker } from "../bookmaker.ts";
import type { Journal, JournalEntry } from "../journal.ts";
import { BookStorageError } from "./book-storage.ts";
import { ATTEMPTS_MAX, lostRaces, type SharedLog } from "./shared-log.ts";
import { checkWaiting } from "./storage-journal.ts";

interface Call {
  readonly run: (bookmaker: Bookmaker) => unknown;
  readonly isWrite: boolean;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  attempts: number;
}

/** What the calls of one round have done to the book in memory. */
class Round implements Journal {
  readonly entries: JournalEntry[] = [];
  /** The results and refusals that depend on entries which are not stored yet. */
  readonly held = new Map<Call, { readonly result: Promise<unknown>; readonly hasWritten: boolean }>();
  /** The calls whose callers have no response yet. */
  readonly open: Set<Call>;
  /** Releases the events. Those of a round that fails are never delivered. */
  acknowledge!: () => void;
  readonly #stored = new Promise<void>((resolve) => (this.acknowledge = resolve));

  constructor(calls: readonly Call[]) {
    this.open = new Set(calls);
  }

  keep(entries: readonly JournalEntry[]): void {
    for (const entry of entries) this.entries.push(entry);
  }

  stored(): Promise<void> {
    return this.#stored;
  }

  check(): void {}
}

export class SharedBook {
  readonly #log: SharedLog;
  readonly #clock: ClockOptions;
  #queue: Call[] = [];
  #waiting = 0;
  #serving: Promise<void> | undefined;
  #isClosed = false;

  constructor(log: SharedLog, clock: ClockOptions) {
    this.#log = log;
    this.#clock = clock;
  }

  /** @param isWrite whether the call is worth the storage's lock */
  async call<Result>(run: (bookmaker: Bookmaker) => Result, isWrite: boolean): Promise<Awaited<Result>> {
    if (this.#isClosed) throw new BookStorageError("book_closed", "The book is closed, so open it again");
    checkWaiting(this.#waiting, this.#log.listeners);
    this.#waiting++;
    try {
      return (await new Promise<unknown>((resolve, reject) => {
        this.#queue.push({ run, isWrite, resolve, reject, attempts: 0 });
        this.#serving ??= Promise.resolve().then(() => this.#serve());
      })) as Awaited<Result>;
    } finally {
      this.#waiting--;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#serving;
  }

  async #serve(): Promise<void> {
    while (this.#queue.length > 0) {
      const round = new Round(this.#queue.splice(0));
      await this.#play(round);
      for (const call of round.open) if (++call.attempts === ATTEMPTS_MAX) call.reject(lostRaces());
      this.#queue = [...[...round.open].filter(({ attempts }) => attempts < ATTEMPTS_MAX), ...this.#queue];
      if (round.entries.length > 0) await this.#log.compactIfDue();
    }
    this.#serving = undefined;
  }

  /** The calls that stay open have stored nothing, and can run again. */
  async #play(round: Round): Promise<void> {
    const { open, held } = round;
    const hasWrite = [...open].some(({ isWrite }) => isWrite);
    try {
      if (!(await this.#log.write((book) => this.#run(round, book), hasWrite))) return;
    } catch (error) {
      for (const call of open) {
        if (held.get(call)?.hasWritten === false) continue;
        call.reject(error);
        open.delete(call);
      }
      return;
    }
    if (round.entries.length === 0) return;
    round.acknowledge();
    for (const [call, { result }] of held) call.resolve(result);
    open.clear();
  }

  #run(round: Round, book: Book): readonly JournalEntry[] {
    const { entries, held, open } = round;
    const bookmaker = new Bookmaker(book, this.#clock, round, this.#log.listeners);
    const { index } = book;
    for (const call of open) {
      const before = entries.length;
      const result = (async () => call.run(bookmaker))();
      // A command that threw half-way has left a book whose digest no replay would reach.
      const isBroken = book.index !== (entries.at(-1)?.index ?? index);
      if (entries.length > 0 && !isBroken) {
        result.catch(() => undefined);
        held.set(call, { result, hasWritten: entries.length > before });
        continue;
      }
      call.resolve(result);
      open.delete(call);
      if (!isBroken) continue;
      this.#log.discard();
      entries.length = 0;
      break;
    }
    return entries;
  }
}
