import { type BackupHead, encodeBackupHead } from "../../storage/backup-codec.ts";
import { SnapshotDecoder } from "../../storage/snapshot-codec.ts";
import type { SnapshotSource } from "../../storage/snapshot-store.ts";
import type { LogIndex, Term, UnixMillis } from "../../units.ts";

/** A node's latest snapshot in the format of storage/backup-codec.ts, for `restoreBackup`. */
export interface Backup {
  /** The last entry that it includes. */
  readonly index: LogIndex;
  readonly term: Term;
  /** The time of that entry. */
  readonly at?: UnixMillis;
  /** Length of `data`. */
  readonly bytes: number;
  /**
   * Checksums let any reader verify it. Holds a file open until it is read to its end, or its iterator returned. A later
   * snapshot does not affect it. Reading fails with `RAFT_STORAGE_CORRUPT` if the snapshot on the disk is damaged.
   */
  readonly data: AsyncIterableIterator<Uint8Array>;
}

const CHUNK_BYTES = 256 << 10;

export function backupOf(source: SnapshotSource, { clusterId, nodeId }: BackupHead): Backup {
  const head = encodeBackupHead({ clusterId, nodeId });
  const decoder = new SnapshotDecoder();
  let headGiven = false;
  let at = 0;
  let open = true;
  const end = async (): Promise<IteratorResult<Uint8Array>> => {
    if (open) {
      open = false;
      await source.close();
    }
    return { done: true, value: undefined };
  };
  const data: AsyncIterableIterator<Uint8Array> = {
    next: async () => {
      if (open && !headGiven) {
        headGiven = true;
        return { done: false, value: head };
      }
      if (!open || (at > 0 && at >= source.bytes)) return end();
      try {
        const value = await source.read(at, CHUNK_BYTES);
        at += value.length;
        // A damaged copy must not be completed, because it could take the place of a sound one.
        decoder.push(value);
        if (value.length === 0 || at >= source.bytes) decoder.finish();
        return { done: false, value };
      } catch (error) {
        await end();
        throw error;
      }
    },
    return: end,
    [Symbol.asyncIterator]: () => data,
  };
  const { index, term } = source.meta;
  return { index, term, at: source.meta.at, bytes: head.length + source.bytes, data };
}
