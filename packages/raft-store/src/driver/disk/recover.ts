import type { Configuration } from "../../core/configuration.ts";
import type { RecoveredState } from "../../core/core-options.ts";
import type { LogPosition, SnapshotMeta } from "../../core/entry.ts";
import { RaftError } from "../../errors.ts";
import type { Random } from "../../runtime.ts";
import { addressesOf, firstMembers, bootstrapIdentity } from "../members/first-members.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { FileSnapshotStore } from "../../storage/file-snapshot-store.ts";
import { IDENTITY_NAME, type Identity, readIdentity, writeIdentity } from "../../storage/identity.ts";
import type { LogStorage, RecoveredLog } from "../../storage/log-storage.ts";
import { sequenceOf } from "../../storage/segment.ts";
import { SegmentLog } from "../../storage/segment-log.ts";
import type { SnapshotStore } from "../../storage/snapshot-store.ts";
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
  /** See `RecoveredLog`. */
  readonly repaired?: string;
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
  const snapshot = await snapshots.open();
  const log = await logOf(options, identity, async () => {
    for await (const chunk of snapshots.read()) void chunk;
    return snapshot;
  });
  const { repaired, ...opened } = await log.open();
  const reconciled = await reconcile(directory, log, opened, snapshot);
  if (snapshot !== undefined) await log.restate?.(false);
  const recovered = { ...reconciled, ...(snapshot !== undefined && { snapshot }) };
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
    ...(repaired !== undefined && { repaired }),
  };
}

/** Without its log, a node that has begun would keep its identity but lose its votes. */
async function logOf(
  { fileSystem, directory, random, segmentBytes, level }: DataDirectoryOptions,
  identity: Identity,
  soundSnapshot: () => Promise<LogPosition | undefined>,
): Promise<LogStorage> {
  const hasFiles = await hasLog(fileSystem, directory);
  if (level !== undefined) {
    if (hasFiles)
      throw new RaftError(
        "RAFT_CONFIG_INVALID",
        `${directory} has its log in files: open it without the option level`,
      );
    return new LevelLog(level, { ...identity, hasBegun: identity.begun });
  }
  if (identity.begun && !hasFiles) throw new StorageDamage(`${directory}/log`, 0, "the log is missing");
  return new SegmentLog({ fileSystem, directory: `${directory}/log`, random, segmentBytes, soundSnapshot });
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
  if (names.includes("log") || names.includes("snapshots")) {
    throw new StorageDamage(
      `${directory}/${IDENTITY_NAME}`,
      0,
      "the file is missing, but the directory contains data",
    );
  }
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
export function isSuperseded({ base, entries }: RecoveredLog, snapshot: LogPosition): boolean {
  const at = snapshot.index - base.index;
  const here = at === 0 ? base : entries.at(at - 1);
  return here?.term !== snapshot.term;
}

/** Drops a log that is superseded. */
async function reconcile(
  directory: string,
  log: LogStorage,
  recovered: RecoveredLog,
  snapshot: SnapshotMeta | undefined,
): Promise<RecoveredLog> {
  const { base, hardState } = recovered;
  if (base.index > (snapshot?.index ?? 0)) {
    throw new StorageDamage(
      `${directory}/snapshots`,
      0,
      `the log begins after entry ${base.index}, the snapshot ends at ${snapshot?.index ?? 0}`,
    );
  }
  if (snapshot === undefined || !isSuperseded(recovered, snapshot)) return recovered;
  const { index, term } = snapshot;
  await log.append([{ reset: { index, term }, entries: [] }]);
  log.settle();
  return { hardState, base: { index, term }, entries: [] };
}
