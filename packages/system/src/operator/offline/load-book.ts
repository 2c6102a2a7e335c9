// Loads the book of a stopped node from its snapshot and log, or that of a backup.
import {
  type ArchiveFiles,
  type Book,
  createBook,
  decodeLogged,
  logIndex,
  restoreBook,
  unixMillis,
} from "@quorumbook/betting-core";
import { readBackup, readLog, readSnapshot } from "@quorumbook/raft-store";
import { archiveIn } from "../archive/kept-segments.ts";
import { BOOK_OPTIONS } from "./book-options.ts";

/**
 * Applies the whole log, although its last entries may not be committed.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`; CodecError or InvariantError if the book is damaged
 */
export async function loadBook(dataDir: string, archive: ArchiveFiles = archiveIn(dataDir)): Promise<Book> {
  const options = { ...BOOK_OPTIONS, archive };
  const snapshot = await readSnapshot(dataDir);
  const book =
    snapshot === undefined ? createBook(undefined, options) : await restoreBook(snapshot.data, options);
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

/** Reads no file of the archive. */
export async function loadBackup(
  source: AsyncIterable<Uint8Array>,
  archive: ArchiveFiles,
): Promise<{
  readonly clusterId: string;
  readonly nodeId: string;
  readonly index: number;
  readonly book: Book;
}> {
  const { clusterId, nodeId, index, data } = await readBackup(source);
  return { clusterId, nodeId, index, book: await restoreBook(data, { ...BOOK_OPTIONS, archive }) };
}
