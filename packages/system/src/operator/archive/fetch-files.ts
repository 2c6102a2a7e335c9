// Copies the archive's files from a running cluster.
import { setTimeout as pause } from "node:timers/promises";
import type { Book } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import { CommandError } from "../../lib/command-error.ts";
import { counter } from "../lib/counter.ts";
import { type ClusterApi, Refused } from "../online/api.ts";
import { checkFiles } from "./check-files.ts";
import { keptSegments } from "./kept-segments.ts";

const PAUSE_MS = 500;

export interface Patience {
  /** How long one request is repeated. */
  readonly waitMs: number;
  readonly progress: (line: string) => void;
}

/**
 * Fetches the book's segments that are missing or damaged in the folder.
 *
 * @returns how many it fetched
 */
export async function fetchFiles(
  api: ClusterApi,
  book: Book,
  folder: ArchiveFolder,
  patience: Patience,
): Promise<number> {
  const { missing, damaged } = await checkFiles(folder, keptSegments(book), patience.progress);
  for (const { what } of damaged) patience.progress(what);
  const wanted = [...damaged.map(({ segment }) => segment), ...missing];
  const count = counter(patience.progress, `copying the archive to ${folder.path}`, wanted.length);
  for (const segment of wanted) {
    count();
    await patiently(`segment ${segment.number} of the archive`, patience, async () => {
      const data = await api.archiveFile(segment.number, book.index);
      try {
        await folder.receive(segment, data);
      } finally {
        // A failure of the disk can leave the answer unread.
        await data.cancel().catch(() => undefined);
      }
    });
  }
  return wanted.length;
}

/** Repeats a read after a failure that can pass: a busy or lost node, or a copy that was cut short. */
export async function patiently<Result>(
  what: string,
  { waitMs, progress }: Patience,
  read: () => Promise<Result>,
): Promise<Result> {
  const deadline = performance.now() + waitMs;
  for (let lastLine = ""; ; await pause(PAUSE_MS)) {
    try {
      return await read();
    } catch (error) {
      const line = `cannot get ${what}: ${(error as Error).message}`;
      if (isFinal(error as Error) || performance.now() >= deadline)
        throw new CommandError(line, undefined, { cause: error });
      if (line !== lastLine) progress(`${line} (trying again)`);
      lastLine = line;
    }
  }
}

function isFinal(error: Error): boolean {
  if (error instanceof Refused) return error.status !== 503 && error.status !== 429;
  return "syscall" in error;
}
