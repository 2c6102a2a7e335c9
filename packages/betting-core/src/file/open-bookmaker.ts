// The front door of a book that lives in a file.

import { resolve } from "node:path";
import { wrong } from "../kernel/base/arguments.ts";
import { present } from "../kernel/base/present.ts";
import type { Book } from "../book.ts";
import { Bookmaker } from "../bookmaker/bookmaker.ts";
import { loadBookmaker, openBookmaker as openInMemory, optionReaders } from "../bookmaker/open-bookmaker.ts";
import type { BookmakerOptions } from "../bookmaker/plain-values.ts";
import * as read from "../bookmaker/readers.ts";
import { restoreBook } from "../create-book.ts";
import { decodeCommand } from "../all-features/declared.ts";
import { BookFileError } from "./book-file-error.ts";
import { BookFile, type Contents } from "./book-file.ts";
import { FileJournal } from "./file-journal.ts";

const PATH_MAX = 4096;

/** The amounts and `from` count only when the file is new. */
export interface FileBookmakerOptions extends BookmakerOptions {
  /** The path of the book's file, in an existing folder on a local disk. */
  readonly file: string;
  /** A new file begins with this book, which `save` has written. */
  readonly from?: Uint8Array;
}

/** A book whose acts are on the disk when they return. Each method can also throw a `BookFileError`. */
export interface FileBookmaker extends Bookmaker {
  /** Frees the file for another process. A program that ends without this call loses nothing. */
  close(): void;
}

/**
 * Opens the book in a file, or begins one there.
 *
 * @throws BookFileError; TypeError or RangeError that names the option
 */
export async function openBookmaker(options: FileBookmakerOptions): Promise<FileBookmaker> {
  const { clock, secret } = read.argumentOf("openBookmaker", options, {
    file: (value, name) => read.text(value, name, PATH_MAX),
    from: (value, name) => {
      if (value !== undefined && !(value instanceof Uint8Array))
        throw wrong(name, "the bytes that save gave", value);
    },
    ...optionReaders(),
  });
  const { file: path, from, ...ofNewBook } = options;
  let file: BookFile | undefined;
  try {
    // To SQLite, a bare `:memory:` would not be a file.
    file = new BookFile(resolve(path));
    let contents = file.read();
    if (contents === undefined) {
      const first = from === undefined ? openInMemory(ofNewBook) : await loadBookmaker(from);
      contents = file.begin(await first.save(), first.core.digest());
    }
    const book = await replayed(contents, secret);
    const journal = new FileJournal(file, book, contents);
    await journal.compactIfDue();
    return Object.assign(new Bookmaker(book, clock, journal), { close: () => file?.close() });
  } catch (cause) {
    file?.close();
    if (cause instanceof BookFileError) throw cause;
    throw new BookFileError("file_unreadable", `${path} cannot be opened as a book`, cause);
  }
}

/** Each entry has its version, so a later release decides it as this one did. */
async function replayed(
  { snapshot, entries, digest }: Contents,
  secret: Uint32Array | undefined,
): Promise<Book> {
  const book = await restoreBook([snapshot], present("secret", secret));
  for (const { command, ...entry } of entries) book.apply(decodeCommand(command), entry);
  if (book.digest() !== digest)
    throw new Error("it is damaged, because its entries lead to another book than the one that was saved");
  return book;
}
