// Chooses the snapshot that a node starts from, if the latest may be damaged.
import type { LogPosition, SnapshotMeta } from "../core/entry.ts";
import { snapshotNames, snapshotPosition, verifySnapshotFile } from "./file-snapshot-store.ts";
import type { FileSystem } from "./file-system.ts";
import type { RecoveredLog } from "./log-storage.ts";
import { StorageDamage } from "./storage-damage.ts";

export interface DamagedSnapshot {
  readonly damage: StorageDamage;
  /** Its last entry, according to its name. */
  readonly position: LogPosition;
}

export interface FoundSnapshots {
  /** The latest snapshot that can be read to its end. */
  readonly sound: SnapshotMeta | undefined;
  /** The later ones, the latest first. */
  readonly damaged: readonly DamagedSnapshot[];
}

/** Reads the snapshots in a directory, the latest first, until one is sound. Writes nothing. */
export async function findSoundSnapshot(fileSystem: FileSystem, directory: string): Promise<FoundSnapshots> {
  const damaged: DamagedSnapshot[] = [];
  for (const name of snapshotNames(await fileSystem.list(directory)).reverse()) {
    try {
      return { sound: await verifySnapshotFile(fileSystem, directory, name), damaged };
    } catch (error) {
      if (!(error instanceof StorageDamage)) throw error;
      const position = snapshotPosition(name);
      damaged.push({ damage: error.coveredFrom(position.index), position });
    }
  }
  return { sound: undefined, damaged };
}

/**
 * The damage that keeps a node from starting, or undefined if it can do without the damaged snapshots.
 *
 * It can if its log continues the sound snapshot, or begins with the first entry, and has the last entry of each damaged
 * one. Such an entry is committed, so all before it are too (§5.3), and applying them gives the lost state. The node is
 * then one that never took these snapshots: it has its term, its vote and every entry that it acknowledged.
 */
export function uncoveredDamage(
  { sound, damaged }: FoundSnapshots,
  log: RecoveredLog,
): StorageDamage | undefined {
  const [latest] = damaged;
  if (latest === undefined) return undefined;
  if (!damaged.every(({ position }) => logHas(log, position))) return latest.damage;
  // The log of release 0.1.0 may not name the machine's first version. Then only a snapshot has it.
  const isWhole = log.base.index === 0 && log.entries.at(0)?.data.length !== 0;
  if (sound === undefined ? isWhole : logHas(log, sound)) return undefined;
  return latest.damage.coveredFrom(Math.max(1, log.base.index));
}

/** Whether the log has this entry, or begins right after it. */
export function logHas({ base, entries }: RecoveredLog, { index, term }: LogPosition): boolean {
  const at = index - base.index;
  return at >= 0 && (at === 0 ? base : entries.at(at - 1))?.term === term;
}
