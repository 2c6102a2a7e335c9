import { checkDataDir } from "../check-arguments.ts";
import type { Failure } from "../set-aside.ts";
import { storedFailure } from "../storage/halt-files.ts";
import { DEFAULT_ENVIRONMENT, type OfflineEnvironment } from "./offline-environment.ts";

/**
 * The entry at which a stopped node was waiting for a decision, if any. Unless `readLog` marks that entry as set aside, a
 * replay must end before it: the other members may have set it aside, even if the program at hand can apply it.
 *
 * @throws RaftError `RAFT_STORAGE_CORRUPT`
 */
export async function readFailure(
  dataDir: string,
  { fileSystem }: Pick<OfflineEnvironment, "fileSystem"> = DEFAULT_ENVIRONMENT,
): Promise<Failure | undefined> {
  checkDataDir(dataDir);
  return await storedFailure(fileSystem, dataDir);
}
