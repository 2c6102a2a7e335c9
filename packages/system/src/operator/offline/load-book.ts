// Loads the book of a stopped node from its snapshot and log, or that of a backup.
import { type ArchiveFiles, type Book, restoreBook } from "@quorumbook/betting-core";
import { readBackup, readFailure, readLog, readSnapshot } from "@quorumbook/raft-store";
import { archiveIn } from "../archive/needed-segments.ts";
import { BOOK_OPTIONS } from "./book-options.ts";
import { Replay } from "./replay.ts";
import { committedEntryOf } from "@quorumbook/node-server/operations";
import { refuseNatsFolder } from "./refuse-nats-folder.ts";

/**
 * Applies the log up to the entry `until`, although its last entries may not be committed. If the snapshot is later than
 * that, the book is the snapshot's. It ends before a failed entry that the log has not decided yet.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`; CodecError or InvariantError if the book is damaged
 */
export async function replayFolder(
  dataDir: string,
  archive: ArchiveFiles = archiveIn(dataDir),
  until = Number.POSITIVE_INFINITY,
): Promise<Replay> {
  refuseNatsFolder(dataDir);
  const replay = await Replay.from(await readSnapshot(dataDir), archive);
  const failure = await readFailure(dataDir);
  for await (const entry of readLog(dataDir, { from: replay.index + 1 })) {
    if (entry.index > until) break;
    if (entry.index === failure?.index && entry.setAside === undefined) {
      replay.halt = failure;
      break;
    }
    replay.take(committedEntryOf(entry));
  }
  return replay;
}

export async function loadBook(dataDir: string, archive?: ArchiveFiles, until?: number): Promise<Book> {
  return (await replayFolder(dataDir, archive, until)).book;
}

/** Reads no file of the archive. */
export async function loadBackup(
  source: AsyncIterable<Uint8Array>,
  archive: ArchiveFiles,
): Promise<{
  readonly clusterId: string;
  readonly nodeId: string;
  readonly index: number;
  readonly at: number;
  readonly book: Book;
}> {
  const { clusterId, nodeId, index, at, data } = await readBackup(source);
  return { clusterId, nodeId, index, at, book: await restoreBook(data, { ...BOOK_OPTIONS, archive }) };
}
