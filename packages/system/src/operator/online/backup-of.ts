import { setTimeout as pause } from "node:timers/promises";
import { CommandError } from "../../lib/command-error.ts";
import { type ClusterApi, type OpenBackup, Refused, type TakenSnapshot } from "./api.ts";

/** Enough to reach the right node through an entry point that picks nodes in turn. */
const TRIES_MAX = 100;
/** The entry point avoids a slow node for a moment. */
const PAUSE_MS = 100;

/**
 * Opens the snapshot, or a later one. A node of an older release can answer with an older snapshot or none, so this asks
 * again.
 */
export async function backupOf(api: ClusterApi, { nodeId, index }: TakenSnapshot): Promise<OpenBackup> {
  for (let tried = 0; tried < TRIES_MAX; tried += 1) {
    if (tried > 0) await pause(PAUSE_MS);
    const backup = await api.backup(index).catch((error: unknown) => {
      if (error instanceof Refused && error.code === "not_found") return undefined;
      throw error;
    });
    if (backup !== undefined && backup.index >= index) return backup;
    await backup?.data.cancel();
  }
  throw new CommandError(`${nodeId} has a snapshot up to entry ${index}, and never answered; try again`);
}
