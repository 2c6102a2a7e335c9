// Loads the book of a stopped node from its snapshot and log.
import {
  type Book,
  createBook,
  decodeLogged,
  logIndex,
  restoreBook,
  unixMillis,
} from "@quorumbook/betting-core";
import { readLog, readSnapshot } from "@quorumbook/raft-store";
import { BOOK_OPTIONS } from "./book-options.ts";

/**
 * Applies the whole log, although its last entries may not be committed.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`; CodecError or InvariantError if the book is damaged
 */
export async function loadBook(dataDir: string): Promise<Book> {
  const snapshot = await readSnapshot(dataDir);
  const book =
    snapshot === undefined
      ? createBook(undefined, BOOK_OPTIONS)
      : await restoreBook(snapshot.data, BOOK_OPTIONS);
  const from = (snapshot?.index ?? 0) + 1;
  let version = book.version;
  for await (const { index, at, type, data } of readLog(dataDir, { from })) {
    // The book's version from this entry on: four bytes, little-endian.
    if (type === "version") version = new DataView(data.buffer, data.byteOffset).getUint32(0, true);
    if (type === "command") {
      book.applyAll([decodeLogged(data)], { index: logIndex(index), at: unixMillis(at), version });
    }
  }
  return book;
}
