import type { Configuration } from "../../core/configuration.ts";
import type { RecoveredState } from "../../core/core-options.ts";
import type { LogPosition, SnapshotMeta } from "../../core/entry.ts";
import { RaftError } from "../../errors.ts";
import type { Random } from "../../runtime.ts";
import { addressesOf, firstMembers, bootstrapIdentity } from "../members/first-members.ts";
import { CommitFile } from "../../storage/commit-file.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { FileSnapshotStore } from "../../storage/file-snapshot-store.ts";
import { type Identity, missingIdentity, readIdentity, writeIdentity } from "../../storage/identity.ts";
import type { LogStorage, RecoveredLog } from "../../storage/log-storage.ts";
import { sequenceOf } from "../../storage/segment.ts";
import { SegmentLog } from "../../storage/segment-log.ts";
import type { SnapshotStore } from "../../storage/snapshot-store.ts";
import {
  findSoundSnapshot,
  type FoundSnapshots,
  logHas,
  uncoveredDamage,
} from "../../storage/sound-snapshot.ts";
import { randomName } from "../../storage/random-name.ts";
import { StorageDamage } from "../../storage/storage-damage.ts";
import { recordPromise } from "../../storage/vote-promise.ts";
import type { NodeId } from "../../units.ts";
import { type LevelDatabase, LevelLog } from "../../storage/level-log.ts";

export interface DataDirectory {
  readonly identity: Identity;
  readonly log: LogStorage;
  readonly snapshots: SnapshotStore;
  readonly recovered: RecoveredState;
  /** For how long an earlier process may have promised its vote. */
  readonly promisedMs: number;
  /** The configuration before any in `recovered`. */
  readonly bootstrap: Configuration;
  /** A warning about the options. */
  readonly warning?: string;
  /** A warning for each damaged place that was passed over. */
  readonly repairs: readonly string[];
  /** See `FirstMembers`. */
  readonly mustNotLead?: true;
}

export interface DataDirectoryOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly random: Random;
  readonly clusterId: string;
  readonly nodeId: NodeId;
  /** The first members from the options; empty for a joining node. */
  readonly bootstrap: Configuration;
  readonly segmentBytes: number;
  /** For how long this process will promise its vote. */
  readonly promiseMs?: number;
  /** Holds the log instead of the directory. */
  readonly level?: LevelDatabase | undefined;
}

/**
 * Opens or creates a data directory, and reconciles its log with its snapshot.
 *
 * @throws RaftError `RAFT_CONFIG_INVALID` if the directory is another node's, or was created to join a cluster;
 *   `RAFT_STORAGE_CORRUPT` if it is damaged
 */
export async function openDataDirectory(options: DataDirectoryOptions): Promise<DataDirectory> {
  const { fileSystem, directory } = options;
  const identity = await openIdentity(options);
  // An earlier process may have died before the identity file's directory entry was durable. Data without an identity
  // cannot be opened.
  await fileSystem.syncDirectory(directory);
  const snapshots = new FileSnapshotStore(fileSystem, `${directory}/snapshots`);
  const found = await durableSnapshots(fileSystem, `${directory}/snapshots`);
  const log = await logOf(options, identity, found.sound);
  try {
    return await recover(options, { identity, log, snapshots }, found);
  } catch (error) {
    await log.close().catch(() => undefined);
    throw error;
  }
}

async function durableSnapshots(fileSystem: FileSystem, directory: string): Promise<FoundSnapshots> {
  await fileSystem.makeDirectory(directory);
  const found = await findSoundSnapshot(fileSystem, directory);
  // The log may drop what this snapshot covers, and a crash may have left its name in the kernel's cache only.
  if (found.sound !== undefined) await fileSystem.syncDirectory(directory);
  return found;
}

async function recover(
  options: DataDirectoryOptions,
  { identity, log, snapshots }: Pick<DataDirectory, "identity" | "log" | "snapshots">,
  found: FoundSnapshots,
): Promise<DataDirectory> {
  const { fileSystem, directory } = options;
  const { covered, ...opened } = await log.open();
  const uncovered = uncoveredDamage(found, opened);
  if (uncovered !== undefined) throw uncovered;
  for (const { damage } of found.damaged) await fileSystem.remove(damage.file);
  const repairs = [
    ...found.damaged.map(({ damage }) => `${damage.finding}. The log covers it`),
    ...(covered === undefined ? [] : [`${covered.finding}. The snapshot covers it`]),
  ].map((repair) => `${repair}, so nothing is lost: check this disk`);
  const snapshot = await snapshots.open();
  const reconciled = await reconcile(directory, log, opened, snapshot);
  if (snapshot !== undefined) await log.restate?.(false);
  const committed = await new CommitFile(fileSystem, directory, identity.incarnation).read();
  const recovered = {
    ...reconciled,
    ...(committed && { committed }),
    ...(snapshot !== undefined && { snapshot }),
  };
  const {
    configuration: bootstrap,
    areNew,
    ...doubts
  } = firstMembers(identity, options.bootstrap, recovered);
  const begun = {
    firstMembers: addressesOf(bootstrap),
    ...identity,
    ...(areNew && bootstrapIdentity(bootstrap)),
    begun: true,
  };
  if (!identity.begun || areNew || identity.firstMembers === undefined)
    await writeIdentity(fileSystem, directory, begun);
  return {
    identity: begun,
    promisedMs: await recordPromise(fileSystem, directory, options.promiseMs ?? 0),
    log,
    snapshots,
    recovered,
    bootstrap,
    ...doubts,
    repairs,
  };
}

/** Without its log, a node that has begun would keep its identity but lose its votes. */
async function logOf(
  { fileSystem, directory, random, segmentBytes, level }: DataDirectoryOptions,
  identity: Identity,
  soundSnapshot: LogPosition | undefined,
): Promise<LogStorage> {
  const hasFiles = await hasLog(fileSystem, directory);
  if (level !== undefined) {
    if (hasFiles)
      throw new RaftError(
        "RAFT_CONFIG_INVALID",
        `${directory} has its log in files: open it without the option level`,
      );
    return new LevelLog(level, { ...identity, hasBegun: identity.begun, fileSystem, directory });
  }
  if (identity.begun && !hasFiles) throw missingLog(directory);
  return new SegmentLog({ fileSystem, directory: `${directory}/log`, random, segmentBytes, soundSnapshot });
}

/** The damage of a directory whose node has begun, but that has no segments. */
export function missingLog(directory: string): StorageDamage {
  return new StorageDamage(
    `${directory}/log`,
    0,
    "the log is missing, unless it is in a database and the option level was left out",
  );
}

async function hasLog(fileSystem: FileSystem, directory: string): Promise<boolean> {
  if (!(await fileSystem.list(directory)).includes("log")) return false;
  return (await fileSystem.list(`${directory}/log`)).some((name) => sequenceOf(name) !== undefined);
}

async function openIdentity(options: DataDirectoryOptions): Promise<Identity> {
  const { fileSystem, directory, random, clusterId, nodeId } = options;
  const found = await readIdentity(fileSystem, directory);
  if (found !== undefined) {
    if (found.clusterId === clusterId && found.nodeId === nodeId) return found;
    throw new RaftError(
      "RAFT_CONFIG_INVALID",
      `${directory} belongs to node ${found.nodeId} of cluster ${found.clusterId}, ` +
        `not to node ${nodeId} of cluster ${clusterId}`,
    );
  }
  const names = await fileSystem.list(directory);
  if (names.includes("log") || names.includes("snapshots")) throw missingIdentity(directory);
  const incarnation = randomName(random);

  const identity: Identity = {
    clusterId,
    nodeId,
    incarnation,
    begun: false,
    peers: {},
    ...bootstrapIdentity(options.bootstrap),
  };
  await writeIdentity(fileSystem, directory, identity);
  return identity;
}

/**
 * Whether the log ends before the snapshot or conflicts with it. This happens after a crash between publishing a
 * received snapshot and resetting the log; recovery completes the reset (§7). The log's base must not be after the
 * snapshot.
 */
export function isSuperseded(log: RecoveredLog, snapshot: LogPosition): boolean {
  return !logHas(log, snapshot);
}

/** The damage of a log that begins after the snapshot's end: the snapshot or the first segments are missing. */
export function gapBefore(
  directory: string,
  { base }: RecoveredLog,
  snapshot: LogPosition | undefined,
): StorageDamage | undefined {
  const end = snapshot?.index ?? 0;
  if (base.index <= end) return undefined;
  const what = `the log begins after entry ${base.index}, the snapshot ends at ${end}`;
  return new StorageDamage(`${directory}/snapshots`, 0, what, { coveredFrom: base.index });
}

/** Drops a log that is superseded. */
async function reconcile(
  directory: string,
  log: LogStorage,
  recovered: RecoveredLog,
  snapshot: SnapshotMeta | undefined,
): Promise<RecoveredLog> {
  const gap = gapBefore(directory, recovered, snapshot);
  if (gap !== undefined) throw gap;
  if (snapshot === undefined || !isSuperseded(recovered, snapshot)) return recovered;
  const { index, term } = snapshot;
  // A copied snapshot may be of a term that this node has not seen. Its log must never be ahead of its term.
  const hardState =
    term > recovered.hardState.currentTerm ? { currentTerm: term, votedFor: null } : recovered.hardState;
  await log.append([{ hardState, reset: { index, term }, entries: [] }]);
  log.settle();
  return { hardState, base: { index, term }, entries: [] };
}
