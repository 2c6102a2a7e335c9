import type { EntryList, LogPart } from "../../core/entry.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import type { LogStorage } from "../../storage/log-storage.ts";
import { logIndex, type LogIndex } from "../../units.ts";
import { StorageDamage } from "../../storage/storage-damage.ts";

/** Committed entries after `after`, from memory or else from the disk. Undefined if the first has been deleted. */
export async function readCommitted(
  core: RaftCore,
  disk: LogStorage,
  after: LogIndex,
  bytesMax: number,
): Promise<EntryList | undefined> {
  const { baseIndex, commitIndex, durableIndex } = core.view();
  if (after >= commitIndex) return [];
  if (after >= baseIndex) return core.log.slice(logIndex(after + 1), commitIndex, bytesMax);
  // Entries on the disk beyond this may still be replaced.
  const safe = Math.min(commitIndex, durableIndex) - after;
  return safe > 0 ? (await readIfSound(disk, after, bytesMax))?.entries.slice(0, safe) : [];
}

/** Entries that are only on the disk are in the snapshot too, so damaged ones count as deleted. */
export async function readIfSound(
  disk: LogStorage,
  after: LogIndex,
  bytesMax: number,
): Promise<LogPart | undefined> {
  try {
    return await disk.read(after, bytesMax);
  } catch (error) {
    if (error instanceof StorageDamage) return undefined;
    throw error;
  }
}
