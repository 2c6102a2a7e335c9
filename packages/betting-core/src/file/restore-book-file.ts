// Puts a backup in the place of a book's file. At no moment is the file missing, or a later start would begin an empty book.

import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fsyncSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
} from "node:fs";
import { dirname } from "node:path";
import { loadBookmaker, readBackup } from "../bookmaker/open-bookmaker.ts";
import * as read from "../bookmaker/readers.ts";
import { BookFileError } from "./book-file-error.ts";
import { lockBook } from "./lock-book.ts";
import { PATH_MAX } from "./lost-file.ts";
import { openBookmaker } from "./open-bookmaker.ts";

/**
 * Replaces the book in a file by one that `save` has written, also if the file is damaged. Nobody may have it open.
 *
 * @returns the path under which the replaced file is kept, or undefined if there was none
 * @throws CodecError for a damaged backup; BookFileError. The file is then as it was
 */
export async function restoreBookFile(options: {
  readonly file: string;
  readonly from: Uint8Array;
}): Promise<string | undefined> {
  const { file, from } = read.argumentOf("restoreBookFile", options, {
    file: (value, name) => read.text(value, name, PATH_MAX),
    from: (value, name) => readBackup(value ?? null, name)!,
  });
  await loadBookmaker(from);
  if (!existsSync(file)) {
    (await openBookmaker({ file, from })).close();
    return undefined;
  }
  const path = realpathSync(file);
  const unlock = lockBook(path);
  if (unlock === undefined)
    throw new BookFileError("file_in_use", `${file} is open, in this process or another. Close it first.`);
  const draft = `${path}.restoring`;
  const removeDraft = (): void => {
    for (const ending of ["", "-journal", "-lock"]) rmSync(draft + ending, { recursive: true, force: true });
  };
  try {
    removeDraft();
    (await openBookmaker({ file: draft, from })).close();
    const kept = keepCopy(path);
    renameSync(draft, path);
    // Windows cannot open a folder.
    if (constants.O_DIRECTORY !== undefined) flush(dirname(path), "r");
    return kept;
  } catch (cause) {
    throw cause instanceof BookFileError
      ? cause
      : new BookFileError("write_failed", `${file} could not be replaced`, cause);
  } finally {
    removeDraft();
    unlock();
  }
}

function keepCopy(path: string): string {
  let number = 1;
  while (existsSync(`${path}.replaced-${number}`)) number++;
  const kept = `${path}.replaced-${number}`;
  copyFileSync(path, kept);
  flush(kept, "r+");
  // SQLite would roll the restored file back with the journal of a crash.
  if (existsSync(`${path}-journal`)) renameSync(`${path}-journal`, `${kept}-journal`);
  return kept;
}

function flush(path: string, flags: string): void {
  const descriptor = openSync(path, flags);
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
