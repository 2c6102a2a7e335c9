// A backup from any node, whether or not that node has taken a snapshot before.
import type { Backup } from "./log-administration.ts";
import { LogError, type ReplicatedLog } from "./replicated-log.ts";

const BARRIER_WAIT_MS = 2_000;
/** The first try can join a snapshot that began before the wanted index, so a second may be needed. */
const SNAPSHOTS_MAX = 2;

/**
 * Returns an index that covers all acknowledged commands. Without a leader it returns this node's own, because a backup
 * matters most then.
 */
export async function newestIndex(log: ReplicatedLog): Promise<number> {
  try {
    return await log.barrier(BARRIER_WAIT_MS);
  } catch (error) {
    if (!(error instanceof LogError) || error.code !== "no_leader") throw error;
    return log.status().appliedIndex;
  }
}

/** Opens this node's snapshot. Takes a new one first, unless the latest includes `index`. */
export async function backupIncluding(log: ReplicatedLog, index: number): Promise<Backup> {
  for (let taken = 0; taken < SNAPSHOTS_MAX && log.status().snapshotIndex < Math.max(1, index); taken += 1) {
    await log.takeSnapshot();
  }
  const backup = await log.backup();
  if (backup === undefined) throw new LogError("replica_behind", "this node has applied nothing yet");
  return backup;
}
