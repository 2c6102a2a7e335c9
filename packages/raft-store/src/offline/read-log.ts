import { checkDataDir } from "../check-arguments.ts";
import type { LogPosition } from "../core/entry.ts";
import { isSuperseded } from "../driver/disk/recover.ts";
import { latestSnapshotName, snapshotPosition } from "../storage/file-snapshot-store.ts";
import type { FileSystem } from "../storage/file-system.ts";
import { recoverOrSalvage } from "../storage/segment-salvage.ts";
import { runsOf } from "../core/run-list.ts";
import { Verdicts } from "../driver/aside/verdicts.ts";
import { type LoggedEntry, loggedEntry } from "../logged-entry.ts";
import { DEFAULT_ENVIRONMENT, type OfflineEnvironment } from "./offline-environment.ts";

/**
 * The entries of a node's log from `from` on, including those kept before the snapshot. Empty if the snapshot
 * supersedes the log. Writes nothing. Use it on a stopped node or on a copy. Needs as much memory as the log, since
 * later records may truncate earlier ones. An entry that a later one sets aside is marked.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`, with file and offset, before any entry if the log is damaged anywhere;
 *   Error of the file system if there is no log
 */
export async function* readLog(
  dataDir: string,
  options: { readonly from?: number } = {},
  { fileSystem }: Pick<OfflineEnvironment, "fileSystem"> = DEFAULT_ENVIRONMENT,
): AsyncGenerator<LoggedEntry, void, void> {
  checkDataDir(dataDir);
  const { from = 0 } = options;
  const snapshot = await latestSnapshot(fileSystem, dataDir);
  const { contents } = await recoverOrSalvage(fileSystem, `${dataDir}/log`, snapshot);
  const log = contents.recovered();
  if (snapshot !== undefined && log.base.index <= snapshot.index && isSuperseded(log, snapshot)) return;
  const verdicts = new Verdicts();
  for (const run of runsOf(log.entries)) if (run.type === "verdict") verdicts.add(run.entryAt(0));
  for (const entry of log.entries) {
    if (entry.index >= from) yield loggedEntry(entry, verdicts.setAsideAt(entry.index));
  }
}

const SNAPSHOTS = "snapshots";

async function latestSnapshot(fileSystem: FileSystem, dataDir: string): Promise<LogPosition | undefined> {
  if (!(await fileSystem.list(dataDir)).includes(SNAPSHOTS)) return undefined;
  const latest = latestSnapshotName(await fileSystem.list(`${dataDir}/${SNAPSHOTS}`));
  return latest === undefined ? undefined : snapshotPosition(latest);
}
