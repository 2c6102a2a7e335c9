import type { HardState, LogPosition, SnapshotMeta } from "../core/entry.ts";
import { isSuperseded } from "../driver/disk/recover.ts";
import { type FileSystem, LOCK_NAME } from "../storage/file-system.ts";
import { latestSnapshotName, verifySnapshotFile } from "../storage/file-snapshot-store.ts";
import { IDENTITY_NAME, type Identity, readIdentity } from "../storage/identity.ts";
import { recoverOrSalvage } from "../storage/segment-salvage.ts";
import { adviceOnDamage, StorageDamage } from "../storage/storage-damage.ts";
import { logIndex, term } from "../units.ts";
import { DEFAULT_ENVIRONMENT, type OfflineEnvironment } from "./offline-environment.ts";

/** What a data directory holds, and where it is damaged. */
export interface DataDirReport {
  /** Whether a node can start from the directory. */
  readonly sound: boolean;
  /** The first damaged place in each part: identity, snapshot and log. */
  readonly damage: readonly { readonly file: string; readonly offset: number; readonly what: string }[];
  /** What to do, in a sentence or two. */
  readonly advice: string;
  readonly files: readonly { readonly path: string; readonly bytes: number }[];
  readonly identity?: Pick<Identity, "clusterId" | "nodeId" | "incarnation" | "epoch">;
  readonly snapshot?: SnapshotMeta;
  /** Read from the log; missing if that is damaged. */
  readonly log?: {
    readonly records: number;
    readonly entries: number;
    /** The position before the first entry. */
    readonly base: LogPosition;
    readonly hardState: HardState;
  };
  /** The last entry that a node would have after starting from this directory. */
  readonly last: LogPosition;
}

/**
 * Verifies a data directory. It runs a node's startup checks, and also reads the whole snapshot. Writes nothing. Use it
 * on a stopped node or on a copy: a running node changes its files. Needs as much memory as the log.
 *
 * @throws Error of the file system if the directory cannot be read
 */
export async function verifyDataDir(
  dataDir: string,
  { fileSystem }: Pick<OfflineEnvironment, "fileSystem"> = DEFAULT_ENVIRONMENT,
): Promise<DataDirReport> {
  const damage: StorageDamage[] = [];
  const guarded = async <T>(check: () => Promise<T>): Promise<T | undefined> => {
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof StorageDamage)) throw error;
      damage.push(error);
      return undefined;
    }
  };
  const files = await filesIn(fileSystem, dataDir);
  const has = (directory: string): boolean =>
    files.some(({ path }) => path.startsWith(`${dataDir}/${directory}/`));
  const identity = await guarded(() => readIdentity(fileSystem, dataDir));
  const snapshot = has(SNAPSHOTS)
    ? await guarded(() => checkedSnapshot(fileSystem, `${dataDir}/${SNAPSHOTS}`))
    : undefined;
  const recovery = has(LOG)
    ? await guarded(() => recoverOrSalvage(fileSystem, `${dataDir}/${LOG}`, () => Promise.resolve(snapshot)))
    : undefined;
  const log = recovery?.contents.recovered();
  const noIdentity = identity === undefined && damage.length === 0;
  if (noIdentity && (has(SNAPSHOTS) || has(LOG))) {
    damage.push(
      new StorageDamage(
        `${dataDir}/${IDENTITY_NAME}`,
        0,
        "the file is missing, but the directory contains data",
      ),
    );
  }
  if (identity?.begun === true && damage.length === 0 && (recovery?.segments.length ?? 0) === 0)
    damage.push(new StorageDamage(`${dataDir}/${LOG}`, 0, "the log is missing"));
  const hasGap = log !== undefined && log.base.index > (snapshot?.index ?? 0);
  if (hasGap && damage.length === 0) {
    const what = `the log begins after entry ${log.base.index}, the snapshot ends at ${snapshot?.index ?? 0}`;
    damage.push(new StorageDamage(`${dataDir}/${SNAPSHOTS}`, 0, what));
  }
  // A superseded log does not count, however long it is.
  const isDropped = log !== undefined && snapshot !== undefined && !hasGap && isSuperseded(log, snapshot);
  const ends = [snapshot, isDropped ? undefined : recovery?.contents.last].filter((end) => end !== undefined);
  const last = ends.reduce((a, b) => (b.index > a.index ? b : a), LOG_START);
  return {
    sound: damage.length === 0,
    damage: damage.map(({ file, offset, what }) => ({ file, offset, what })),
    advice: adviceOn(damage.at(-1), files.length === 0, recovery?.covered),
    files,
    ...(identity !== undefined && { identity: identitySummary(identity) }),
    ...(snapshot !== undefined && { snapshot }),
    ...(log !== undefined && {
      log: {
        records: recovery?.records ?? 0,
        entries: log.entries.length,
        base: log.base,
        hardState: log.hardState,
      },
    }),
    last: { index: last.index, term: last.term },
  };
}

const SNAPSHOTS = "snapshots";
const LOG = "log";
const LOG_START: LogPosition = { index: logIndex(0), term: term(0) };

function adviceOn(
  damage: StorageDamage | undefined,
  empty: boolean,
  covered: StorageDamage | undefined,
): string {
  if (damage) return adviceOnDamage(damage.file);
  if (covered)
    return `${covered.file} is damaged at offset ${covered.offset}, but the snapshot covers that. The node repairs it at its start.`;
  if (empty) return "The directory is empty: a node that starts here is a new one.";
  return "Everything can be read as it was written.";
}

function identitySummary({
  clusterId,
  nodeId,
  incarnation,
  epoch,
}: Identity): DataDirReport["identity"] & object {
  return { clusterId, nodeId, incarnation, epoch };
}

async function checkedSnapshot(fileSystem: FileSystem, directory: string): Promise<SnapshotMeta | undefined> {
  const latest = latestSnapshotName(await fileSystem.list(directory));
  return latest === undefined ? undefined : await verifySnapshotFile(fileSystem, directory, latest);
}

/** Lists the files of a data directory and of its two subdirectories. */
async function filesIn(fileSystem: FileSystem, dataDir: string): Promise<DataDirReport["files"]> {
  const files: { path: string; bytes: number }[] = [];
  for (const name of await fileSystem.list(dataDir)) {
    if (name === LOCK_NAME || name === "lost+found") continue;
    const path = `${dataDir}/${name}`;
    const paths =
      name === SNAPSHOTS || name === LOG
        ? (await fileSystem.list(path)).map((inside) => `${path}/${inside}`)
        : [path];
    for (const each of paths) {
      const file = await fileSystem.open(each, "read");
      try {
        files.push({ path: each, bytes: await file.size() });
      } finally {
        await file.close();
      }
    }
  }
  return files;
}
