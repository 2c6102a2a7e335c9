// Windows refuses to rename over or remove a file that is open, if only in a virus scanner or an indexer
// (libuv/libuv#1981). That passes, so the call is repeated. A target is never removed first: a crash could then leave
// neither file.
import { renameSync } from "node:fs";
import { rename, unlink } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { isWindows } from "./system.mjs";

const IN_USE = new Set(["EPERM", "EACCES", "EBUSY"]);
/** The pauses between attempts. They add up to about ten seconds. */
const PAUSES_MS = isWindows ? [5, 10, 20, 40, 80, 160, 320, 640, 1_280, 2_560, 5_120] : [];

/** Renames a file, and atomically replaces any file of that name. */
export function renameFile(from: string, to: string): Promise<void> {
  return patiently(() => rename(from, to));
}

/** Removes a file. */
export function removeFile(path: string): Promise<void> {
  return patiently(() => unlink(path));
}

/** As `renameFile`, but it blocks. */
export function renameFileSync(from: string, to: string): void {
  for (const ms of PAUSES_MS) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!isInUse(error)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
    }
  }
  return renameSync(from, to);
}

async function patiently(call: () => Promise<void>): Promise<void> {
  for (const ms of PAUSES_MS) {
    try {
      return await call();
    } catch (error) {
      if (!isInUse(error)) throw error;
      await sleep(ms);
    }
  }
  return await call();
}

function isInUse(error: unknown): boolean {
  return IN_USE.has((error as NodeJS.ErrnoException).code ?? "");
}
