// Appends each act to the file, and now and then puts a snapshot in place of the entries.

import type { Book } from "../book.ts";
import { Compaction, type Contents, type Journal, type JournalEntry } from "../bookmaker/journal.ts";
import type { UpgradeWeek } from "../bookmaker/upgrade-week.ts";
import { BookFileError } from "./book-file-error.ts";
import type { BookFile } from "./book-file.ts";

export class FileJournal implements Journal {
  readonly week: UpgradeWeek;
  readonly #file: BookFile;
  readonly #book: Book;
  #keptIndex: number;
  readonly #compaction: Compaction;
  #isCompacting = false;

  /** @param book it has applied all of the contents */
  constructor(file: BookFile, book: Book, contents: Contents, week: UpgradeWeek) {
    this.week = week;
    this.#file = file;
    this.#book = book;
    this.#keptIndex = book.index;
    this.#compaction = new Compaction(contents);
  }

  check(): void {
    if (!this.#file.isOpen)
      throw new BookFileError("file_closed", "The book is closed. Open its file again.");
    if (this.#book.index === this.#keptIndex) return;
    this.#file.close();
    throw new BookFileError(
      "file_closed",
      "The book has a command that its file lacks. Open the file again, and call apply instead of core.apply.",
    );
  }

  keep(entries: readonly JournalEntry[]): void {
    // A command that threw half-way has left a book whose digest no replay would reach.
    if (entries.at(-1)?.index !== this.#book.index) return;
    try {
      this.#file.append(entries, this.#book.digest());
    } catch (cause) {
      this.#file.close();
      throw new BookFileError("write_failed", "The act may not be saved, so the book is closed", cause);
    }
    this.#keptIndex = this.#book.index;
    this.#compaction.count(entries);
    void this.compactIfDue();
  }

  async compactIfDue(): Promise<void> {
    if (this.#isCompacting || !this.#compaction.takeIfDue()) return;
    this.#isCompacting = true;
    try {
      const { index } = this.#book;
      const snapshot = Buffer.concat(await Array.fromAsync(this.#book.snapshot().encode()));
      if (this.#file.isOpen) this.#file.compact(snapshot, index);
      this.#compaction.snapshotBytes = snapshot.length;
    } catch (error) {
      process.emitWarning(`The book's file has every act, but could not be compacted: ${String(error)}`);
    } finally {
      this.#isCompacting = false;
    }
  }
}
