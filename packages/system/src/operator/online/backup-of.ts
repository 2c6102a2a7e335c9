import { setTimeout as pause } from "node:timers/promises";
import { type BackupHead, HEAD_HEADER } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "./connection.ts";
import { Refused } from "./refused.ts";
import type { TakenSnapshot } from "./take-snapshot.ts";

/** Enough to reach the right node through an entry point that picks nodes in turn. */
const TRIES_MAX = 100;
/** The entry point avoids a slow node for a moment. */
const PAUSE_MS = 100;

/** A snapshot that is being downloaded. It has an end mark, so a reader detects a cut stream. */
export interface OpenBackup {
  /** The last entry that it includes. */
  readonly index: number;
  readonly data: ReadableStream<Uint8Array>;
  /** Only an encrypted one has this. */
  readonly head: BackupHead | undefined;
}

/** Opens a snapshot that includes the entry `minIndex`. */
export async function openBackup(api: Connection, minIndex: number, more = {}): Promise<OpenBackup> {
  const { headers, body } = await api.download("/api/cluster/backup", minIndex, null, more);
  if (body === undefined) throw new CommandError("the backup is empty");
  const head = headers.get(HEAD_HEADER);
  return {
    index: Number(headers.get("book-index")),
    data: body,
    head: head === null ? undefined : (JSON.parse(head) as BackupHead),
  };
}

/** Opens the snapshot, or a later one. A node that responds with an older one or none is asked again. */
export async function backupOf(
  api: Connection,
  { nodeId, index }: TakenSnapshot,
  more = {},
): Promise<OpenBackup> {
  for (let tried = 0; tried < TRIES_MAX; tried += 1) {
    if (tried > 0) await pause(PAUSE_MS);
    const backup = await openBackup(api, index, more).catch((error: unknown) => {
      if (error instanceof Refused && error.code === "not_found") return undefined;
      throw error;
    });
    if (backup !== undefined && backup.index >= index) return backup;
    await backup?.data.cancel();
  }
  throw new CommandError(`${nodeId} has a snapshot up to entry ${index}, but never responded; try again`);
}
