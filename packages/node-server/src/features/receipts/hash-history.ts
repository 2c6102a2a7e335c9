// Hashes the history in the background, so that receipts are quick.
import type { Book } from "@quorumbook/betting-core";
import type { Job } from "@quorumbook/server-kit";

const TURN_MS = 50;
/** The pause is this long if the book has not changed since the last turn. */
const QUIET_MS = 1_000;
/** A turn works this long. That takes 2 % of the node while commands wait, and 6 % otherwise. */
const BUSY_MS = 1;
const IDLE_MS = 3;
const STEP_LEAVES = 64;

/** @param busy whether commands wait for the node */
export function hashingJob(book: () => Book, busy: () => boolean): Job {
  let hashedAt = -1;
  const run = (): boolean => {
    const isQuiet = book().index === hashedAt;
    const until = performance.now() + (busy() ? BUSY_MS : IDLE_MS);
    let waiting = 1;
    while (waiting > 0 && performance.now() < until) waiting = book().history.hash(STEP_LEAVES);
    if (waiting === 0) hashedAt = book().index;
    return !isQuiet;
  };
  return {
    name: "hashing",
    purpose: "hash the history for receipts",
    subject: "disk",
    everyMs: QUIET_MS,
    busyMs: TURN_MS,
    run,
  };
}
