// Opens a book that lives in a file.

import { resolve } from "node:path";
import { Bookmaker } from "../bookmaker/bookmaker.ts";
import { ignoredOptions } from "../bookmaker/ignored-options.ts";
import { replayed } from "../bookmaker/journal.ts";
import { firstBook, optionReaders, readBackup, upgradeIfDue } from "../bookmaker/open-bookmaker.ts";
import type { BookmakerOptions } from "../bookmaker/plain-values.ts";
import * as read from "../bookmaker/readers.ts";
import { UpgradeWeek } from "../bookmaker/upgrade-week.ts";
import { BookFileError } from "./book-file-error.ts";
import { BookFile } from "./book-file.ts";
import { FileJournal } from "./file-journal.ts";
import { markAsBegun, PATH_MAX, traceOfLostBook } from "./lost-file.ts";

/** The amounts and `from` count only when the file is new. */
export interface FileBookmakerOptions extends BookmakerOptions {
  /** The path of the book's file, in an existing folder on a local disk. */
  readonly file: string;
  /** A new file begins with this book, which `save` has written. An existing file keeps its own, and the process emits a warning. */
  readonly from?: Uint8Array;
}

/** A book whose acts are on the disk when they return. Each method can also throw a `BookFileError`. */
export interface FileBookmaker extends Bookmaker {
  /** Frees the file for another process. A program that ends without this call loses nothing. */
  close(): void;
}

/**
 * Opens a `Bookmaker` in a file, or begins one there.
 *
 * @throws BookFileError; TypeError or RangeError that names the option
 */
export async function openBookmaker(options: FileBookmakerOptions): Promise<FileBookmaker> {
  const { secret, ...clock } = read.argumentOf("openBookmaker", options, {
    file: (value, name) => read.text(value, name, PATH_MAX),
    from: readBackup,
    ...optionReaders(),
  });
  const { file: path, ...ofNewBook } = options;
  let file: BookFile | undefined;
  try {
    const trace = options.from === undefined ? traceOfLostBook(path) : undefined;
    if (trace !== undefined)
      throw new Error(
        `it is missing or empty, but ${trace} is left from a lost book. Put the file back, or give the bytes of save() as the option "from". To begin anew, as in a test, first call forgetLostBook({ file })`,
      );
    // To SQLite, a bare `:memory:` would not be a file.
    file = new BookFile(resolve(path));
    let contents = file.read();
    if (contents === undefined) {
      const first = await firstBook(ofNewBook);
      contents = file.begin(await first.save(), first.core.digest());
    } else if (options.from !== undefined) {
      process.emitWarning(
        `${path} has a book already, so the backup in "from" was not used. To replace that book, call restoreBookFile first.`,
        { code: "BACKUP_IGNORED" },
      );
    }
    markAsBegun(path);
    const book = await replayed(contents, secret);
    for (const warning of ignoredOptions(book, options))
      process.emitWarning(warning, { code: "OPTION_IGNORED" });
    const journal = new FileJournal(file, book, contents, new UpgradeWeek(clock));
    await journal.compactIfDue();
    const bookmaker = new Bookmaker(book, clock, journal);
    upgradeIfDue(bookmaker, journal.week);
    return Object.assign(bookmaker, { close: () => file?.close() });
  } catch (cause) {
    file?.close();
    if (cause instanceof BookFileError) throw cause;
    throw new BookFileError("file_unreadable", `${path} cannot be opened as a book`, cause);
  }
}
