// A file in the server's folder says that its book has ended. It is not in the database, which the successor may share.
import { existsSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { syncFolder, writeDurably } from "@quorumbook/raft-store/platform";

const FILE = "ended";

export function hasEnded(dataDir: string): boolean {
  return existsSync(join(dataDir, FILE));
}

/** Returns the id of the book that has ended, if one has. */
export function endedBookIn(dataDir: string): string | undefined {
  return hasEnded(dataDir) ? readFileSync(join(dataDir, FILE), "utf8").trim() : undefined;
}

/** @param bookId without it, the accounts take changes again */
export async function keepEnded(dataDir: string, bookId: string | undefined): Promise<void> {
  const file = join(dataDir, FILE);
  if (bookId !== undefined) return await writeDurably(file, `${bookId}\n`);
  await rm(file, { force: true });
  await syncFolder(dataDir);
}
