import { nodeRuntime } from "../node-runtime.ts";
import type { Random } from "../runtime.ts";
import { RaftError } from "../errors.ts";
import type { DirectoryLock, FileSystem } from "../storage/file-system.ts";
import { nodeFileSystem } from "../storage/node-file-system.ts";

/** The environment of the offline tools. Tests can replace it. */
export interface OfflineEnvironment {
  readonly fileSystem: FileSystem;
  readonly random: Random;
}

export const DEFAULT_ENVIRONMENT: OfflineEnvironment = {
  fileSystem: nodeFileSystem,
  random: nodeRuntime.random,
};

/** Locks the directory. @throws RaftError `RAFT_CONFIG_INVALID` if another process holds it */
export async function lockData({ fileSystem }: OfflineEnvironment, dataDir: string): Promise<DirectoryLock> {
  try {
    return await fileSystem.lock(dataDir);
  } catch (cause) {
    throw new RaftError("RAFT_CONFIG_INVALID", (cause as Error).message, { cause });
  }
}
