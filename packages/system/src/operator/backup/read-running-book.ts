// Loads the running book into this process, for a report or a comparison.
import type { Book } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import { UNENCRYPTED } from "@quorumbook/node-server/operations";
import type { FileSource } from "../archive/copy-archive.ts";
import { fromCluster, type Patience } from "../archive/fetch-files.ts";
import { type Opener, openIfEncrypted } from "./backup-key.ts";
import { loadBackup } from "../offline/load-book.ts";
import { backupOf } from "../online/backup-of.ts";
import type { Connection } from "../online/connection.ts";
import { takeSnapshot } from "../online/take-snapshot.ts";

const HEADERS = { "book-details": UNENCRYPTED };

/**
 * @param open for what the nodes send only encrypted
 * @returns the book, and a source of its archive's files
 */
export async function readRunningBook(
  api: Connection,
  archive: ArchiveFolder,
  patience: Patience,
  open: Opener | undefined,
): Promise<{ readonly book: Book; readonly files: FileSource }> {
  const { data, head } = await backupOf(
    api,
    await takeSnapshot(api, patience.waitMs, patience.progress),
    HEADERS,
  );
  const { book } = await loadBackup(openIfEncrypted("the book's snapshot", data, open, head?.keys), archive);
  const download = fromCluster(api, book.index, patience, HEADERS);
  const files: FileSource = (segment, target) =>
    download(segment, {
      receive: (_, pieces) => target.receive(segment, openIfEncrypted("the archive", pieces, open)),
    });
  return { book, files };
}
