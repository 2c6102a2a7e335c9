import type { Book } from "@quorumbook/betting-core";
import type { BookKeys } from "@quorumbook/node-server/operations";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";

/** One state of a system, from a backup file or from a continuous backup. */
export interface Restorable {
  readonly clusterId: string;
  readonly nodeId: string;
  /** The last entry, and its time. */
  readonly index: number;
  readonly at: number;
  readonly book: Book;
  /** The book as a backup file. Each call gives the same bytes. */
  bytes(): AsyncIterable<Uint8Array>;
  /** The files of the archive that the backup has. */
  readonly archive: ArchiveFolder;
  /** Undefined if the backup has none. */
  readonly keys: BookKeys | undefined;
  /** Decrypted. Undefined if the backup has none. */
  readonly accounts: (() => AsyncIterable<Uint8Array>) | undefined;
}
