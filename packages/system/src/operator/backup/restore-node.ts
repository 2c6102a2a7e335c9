// Fills one game node's folder from a backup.
import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { seedNatsFolder } from "@quorumbook/node-server/operations";
import { readBackup, restoreBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { type CopiedArchive, copyArchive, fromFolder } from "../archive/copy-archive.ts";
import { archiveIn, numbersOf } from "../archive/needed-segments.ts";
import { exitCodeOf } from "../lib/exit-code-of.ts";
import type { Restorable } from "./restorable.ts";

export interface NodeTarget {
  readonly dataDir: string;
  /** On NATS, the node creates a stream with this history at its start. */
  readonly log:
    | {
        readonly clusterId: string;
        readonly nodeId: string;
        readonly members: Readonly<Record<string, string>>;
      }
    | { readonly history: string };
  readonly acceptsGaps: boolean;
}

/** If it fails, the folder is empty. */
export async function restoreNode(
  state: Restorable,
  { dataDir, log, acceptsGaps }: NodeTarget,
  progress: (line: string) => void,
): Promise<{ readonly archive: CopiedArchive; readonly epoch?: string; readonly term?: number }> {
  if ("history" in log) await requireEmpty(dataDir);
  const raft = "history" in log ? undefined : await restoreBackup({ source: state.bytes(), dataDir, ...log });
  try {
    if ("history" in log) await seedNatsFolder(dataDir, log.history, await readBackup(state.bytes()));
    const archive = await copyArchive(state.book, fromFolder(state.archive), archiveIn(dataDir), progress);
    if (archive.gaps === undefined || acceptsGaps)
      return { archive, ...(raft && { epoch: raft.epoch, term: raft.term }) };
    throw new CommandError(
      `${state.archive.path} lacks segments that the backup needs: ${numbersOf(archive.gaps)}. Each is missing or is damaged. Copy ` +
        "them from another backup or a node. Balances and open bets are whole: to restore them now, add --accept-gaps",
      exitCodes.damaged,
    );
  } catch (error) {
    await empty(dataDir);
    throw new CommandError(`nothing was restored: ${(error as Error).message}`, exitCodeOf(error), {
      cause: error,
    });
  }
}

/** Files that systems put into every folder do not count. */
export async function requireEmpty(folder: string): Promise<void> {
  const [name] = await ownNames(folder);
  if (name !== undefined)
    throw new CommandError(
      `${folder} is not empty (it holds ${name}): restore the backup into an empty folder`,
    );
}

export async function empty(folder: string): Promise<void> {
  for (const name of await ownNames(folder)) await rm(join(folder, name), { recursive: true });
}

async function ownNames(folder: string): Promise<string[]> {
  return (existsSync(folder) ? await readdir(folder) : []).filter(
    (name) => !name.startsWith(".") && name !== "lost+found",
  );
}
