import { SnapshotDecoder } from "../../storage/snapshot-codec.ts";
import type { SnapshotSource } from "../../storage/snapshot-store.ts";

const PIECE_BYTES = 256 << 10;

/**
 * Reads a snapshot to its end, and closes it.
 *
 * @param pause is awaited with the length of each chunk, for rate limiting
 * @throws RaftError `RAFT_STORAGE_CORRUPT` if it is damaged
 */
export async function checkSnapshot(
  source: SnapshotSource,
  pause: (bytes: number) => Promise<void>,
): Promise<void> {
  const decoder = new SnapshotDecoder();
  try {
    for (let at = 0; at < source.bytes; at += PIECE_BYTES) {
      await pause(PIECE_BYTES);
      decoder.push(await source.read(at, PIECE_BYTES));
    }
    decoder.finish();
  } finally {
    await source.close();
  }
}
