import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { ArchiveError } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { counter } from "../lib/counter.ts";
import { exitCodeOf } from "../lib/exit-code-of.ts";
import { loadBook } from "../offline/load-book.ts";
import { missingFiles } from "./check-files.ts";
import { archiveIn, keptSegments, numbersOf } from "./kept-segments.ts";

/**
 * Completes a data folder that was just restored. If that fails, the folder is empty again.
 *
 * @returns how many files it copied
 */
export async function restoreArchive(
  source: ArchiveFolder,
  dataDir: string,
  progress: (line: string) => void,
): Promise<number> {
  try {
    const segments = keptSegments(await loadBook(dataDir));
    const missing = await missingFiles(source, segments);
    if (missing.length > 0) {
      throw new CommandError(
        `${source.path} lacks segments that the backup needs: ${numbersOf(missing)}. Copy them from another ` +
          "backup, or from the folder archive of a node",
        exitCodes.damaged,
      );
    }
    const target = archiveIn(dataDir);
    const count = counter(progress, "copying the archive", segments.length);
    for (const segment of segments) {
      count();
      await target.receive(segment, source.pieces(segment));
    }
    return segments.length;
  } catch (error) {
    for (const name of await readdir(dataDir)) await rm(join(dataDir, name), { recursive: true });
    const exitCode = error instanceof ArchiveError ? exitCodes.damaged : exitCodeOf(error);
    throw new CommandError(`nothing was restored: ${(error as Error).message}`, exitCode, { cause: error });
  }
}
