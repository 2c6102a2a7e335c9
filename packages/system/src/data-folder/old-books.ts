// The books that `start --fresh` has moved aside.
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DamagedFile } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { COPY_PREFIX, readMarker, UNUSED_COPY } from "./data-folder.ts";

export const PLAY_COPIES_KEPT = 3;

/** Only a copy of a plain start or a room is ever deleted, and only if nobody has started it since. */
export function isPrunable(copy: string): boolean {
  if (!existsSync(join(copy, UNUSED_COPY))) return false;
  try {
    const { isPlain, isRoom } = readMarker(copy) ?? {};
    return isPlain === true || isRoom === true;
  } catch (error) {
    if (error instanceof DamagedFile || error instanceof CommandError) return false;
    throw error;
  }
}

/** @param latest it stays even if the clock has gone back. @returns the deleted folders */
export function pruneCopies(dataDir: string, latest: string): string[] {
  const others = readdirSync(dataDir)
    .filter((name) => name.startsWith(COPY_PREFIX))
    .map((name) => join(dataDir, name))
    .filter((copy) => copy !== latest && isPrunable(copy))
    .toSorted();
  const pruned = others.slice(0, Number(isPrunable(latest)) - PLAY_COPIES_KEPT);
  for (const copy of pruned) rmSync(copy, { recursive: true, force: true, maxRetries: 3 });
  return pruned;
}
