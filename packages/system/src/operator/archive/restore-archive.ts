import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { exitCodeOf } from "../lib/exit-code-of.ts";
import { loadBook } from "../offline/load-book.ts";
import { type CopiedArchive, copyArchive, type FileSource } from "./copy-archive.ts";
import { archiveIn, numbersOf } from "./kept-segments.ts";

/** Completes a data folder that was just restored. If that fails, the folder is empty again. */
export async function restoreArchive(
  source: FileSource,
  dataDir: string,
  acceptsGaps: boolean,
  progress: (line: string) => void,
): Promise<CopiedArchive> {
  try {
    const copied = await copyArchive(await loadBook(dataDir), source, archiveIn(dataDir), progress);
    if (copied.gaps === undefined || acceptsGaps) return copied;
    throw new CommandError(
      `the folder archive lacks segments that the backup needs: ${numbersOf(copied.gaps)}. Each is missing or is damaged. Copy ` +
        "them from another backup or a node. Balances and open bets are whole: to restore them now, add --accept-gaps",
      exitCodes.damaged,
    );
  } catch (error) {
    for (const name of await readdir(dataDir)) await rm(join(dataDir, name), { recursive: true });
    throw new CommandError(`nothing was restored: ${(error as Error).message}`, exitCodeOf(error), {
      cause: error,
    });
  }
}
