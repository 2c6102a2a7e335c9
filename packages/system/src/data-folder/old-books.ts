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

/**
 * @param latest it stays even if the clock has gone back
 * @param isPlayMoney asks the book in a copy, because a book can get a cashier after its start
 * @returns the deleted folders
 */
export async function pruneCopies(
  dataDir: string,
  latest: string,
  isPlayMoney: (copy: string) => Promise<boolean>,
): Promise<string[]> {
  // Without that file, a copy is never deleted.
  const keep = (copy: string): void => rmSync(join(copy, UNUSED_COPY));
  if (isPrunable(latest) && !(await isPlayMoney(latest))) keep(latest);
  const others = readdirSync(dataDir)
    .filter((name) => name.startsWith(COPY_PREFIX))
    .map((name) => join(dataDir, name))
    .filter((copy) => copy !== latest && isPrunable(copy))
    .toSorted();
  const pruned: string[] = [];
  // An earlier release has moved its copies aside without asking.
  for (const copy of others.slice(0, Number(isPrunable(latest)) - PLAY_COPIES_KEPT)) {
    if (await isPlayMoney(copy)) {
      rmSync(copy, { recursive: true, force: true, maxRetries: 3 });
      pruned.push(copy);
    } else keep(copy);
  }
  return pruned;
}
