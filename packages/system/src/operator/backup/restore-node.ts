// Fills one game node's folder from a backup.
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type Origin, seedNatsFolder, writeOrigin } from "@quorumbook/node-server/operations";
import { readBackup, restoreBackup } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { type CopiedArchive, copyArchive, fromFolder } from "../archive/copy-archive.ts";
import { archiveIn, numbersOf } from "../archive/needed-segments.ts";
import { exitCodeOf } from "../lib/exit-code-of.ts";
import { noteRestore } from "./after-restore.ts";
import type { Restorable } from "./restorable.ts";
import { undoIfInterrupted } from "./undo-if-interrupted.ts";
import { NeedsOption } from "./needs-option.ts";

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
  readonly origin: Origin;
}

/** If it fails, the folder is empty. */
export async function restoreNode(
  state: Restorable,
  { dataDir, log, acceptsGaps, origin }: NodeTarget,
  progress: (line: string) => void,
): Promise<{ readonly archive: CopiedArchive; readonly epoch?: string; readonly term?: number }> {
  requireEmpty(dataDir);
  progress(`writing ${dataDir} …`);
  return await emptyUnlessDone(dataDir, async () => {
    const raft =
      "history" in log ? undefined : await restoreBackup({ source: state.bytes(), dataDir, ...log });
    if ("history" in log) await seedNatsFolder(dataDir, log.history, await readBackup(state.bytes()));
    await writeOrigin(dataDir, origin);
    await noteRestore(dataDir, state);
    const archive = await copyArchive(state.book, fromFolder(state.archive), archiveIn(dataDir), progress);
    if (archive.gaps === undefined || acceptsGaps)
      return { archive, ...(raft && { epoch: raft.epoch, term: raft.term }) };
    throw new NeedsOption(
      `${state.archivePlace ?? state.archive.path} lacks segments that the backup needs: ${numbersOf(archive.gaps)}. Each is missing or is damaged. Copy ` +
        "them from another backup or a node. Balances and open bets are complete: to restore them now, add --accept-gaps",
      exitCodes.damaged,
    );
  }).catch((error: Error) => {
    throw new CommandError(`nothing was restored: ${error.message}`, exitCodeOf(error), { cause: error });
  });
}

/** Files that systems put into every folder do not count. */
export function requireEmpty(folder: string): void {
  const [name] = ownNames(folder);
  if (name !== undefined)
    throw new CommandError(
      `${folder} is not empty (it holds ${name}), and a restore replaces no files. Stop the book that uses it, rename the folder, ` +
        `for example to ${folder}-before-restore, and repeat this command. Keep that folder until you have checked the restored book`,
    );
}

/** Empties the folder again if `fill` fails or is interrupted, so that the same command can be repeated. */
export async function emptyUnlessDone<Result>(folder: string, fill: () => Promise<Result>): Promise<Result> {
  const empty = (): void => {
    for (const name of ownNames(folder))
      rmSync(join(folder, name), { recursive: true, force: true, maxRetries: 3 });
  };
  try {
    return await undoIfInterrupted(empty, fill);
  } catch (error) {
    empty();
    throw error;
  }
}

function ownNames(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder) : []).filter(
    (name) => !name.startsWith(".") && name !== "lost+found",
  );
}
