import type { CopiedAccounts } from "@quorumbook/auth-server";
import type { Book, Dropped } from "@quorumbook/betting-core";
import type { BookKeys, Closed } from "@quorumbook/node-server/operations";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import type { Shortfalls } from "./gaps.ts";
import type { Regained } from "./protected-later.ts";

export interface RestorableAccounts extends Shortfalls {
  /** Decrypted. Undefined if the backup has none. */
  readonly accounts: (() => AsyncIterable<Uint8Array>) | undefined;
  /** What they hold, if they have been read already. */
  readonly copied?: CopiedAccounts | undefined;
}

export interface RestorableKeys extends Pick<Shortfalls, "gaps"> {
  /** Undefined if the backup has none. */
  readonly keys: BookKeys | undefined;
}

/** One state of a system, from a backup file or from a continuous backup. Whoever uses it must look at its gaps. */
export interface Restorable extends RestorableAccounts, RestorableKeys {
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
  /** Where the backup keeps them, if `archive` has decrypted copies. */
  readonly archivePlace?: string;
  /** The old book had logged nothing more by this time, as far as the backup shows. */
  readonly completeUntil?: number | undefined;
  /** A restore to a time or an entry leaves these out. */
  readonly dropped?: readonly Dropped[];
  /** Such a restore gives these back before the first request. */
  readonly regained?: readonly Regained[];
  readonly closed?: Closed;
  /** Only a continuous backup has this. */
  readonly life?: {
    /** The backup last had the whole book and all accounts at this time. */
    readonly completeAt: number;
    readonly hasEnded: boolean;
    /** A newer copy of the accounts was passed over, because it lacks the book's customers. */
    readonly isEmptied: boolean;
  };
}
