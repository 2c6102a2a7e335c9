// With a backup key, a node encrypts the snapshot and the archive's files that it sends.
import { readBackup } from "@quorumbook/raft-store";

/** Comes with an encrypted snapshot, and has its `BackupHead` as JSON. */
export const HEAD_HEADER = "book-backup";
/** A report sends this as `Book-Details`, because it reads the book instead of storing it. */
export const UNENCRYPTED = "unencrypted";

/** What may be known of a backup without its key. */
export interface BackupHead {
  readonly clusterId: string;
  readonly history?: string | undefined;
  readonly index: number;
  /** The endings of the keys that it is encrypted to. */
  readonly keys: readonly string[];
}

/** Reads the head of an unencrypted backup. `data` still has every byte. */
export async function peekBackup(
  source: AsyncIterable<Uint8Array>,
): Promise<{ readonly head: BackupHead; readonly data: AsyncIterable<Uint8Array> }> {
  const pieces = source[Symbol.asyncIterator]();
  const seen: Uint8Array[] = [];
  async function* noted(): AsyncGenerator<Uint8Array> {
    for (let piece = await pieces.next(); piece.done !== true; piece = await pieces.next()) {
      seen.push(piece.value);
      yield piece.value;
    }
  }
  async function* whole(): AsyncGenerator<Uint8Array> {
    try {
      yield* seen;
      yield* { [Symbol.asyncIterator]: () => pieces };
    } finally {
      await pieces.return?.();
    }
  }
  const { clusterId, history, index } = await readBackup(noted()).catch(async (error: unknown) => {
    await pieces.return?.();
    throw error;
  });
  return { head: { clusterId, history, index, keys: [] }, data: whole() };
}
