// One system at a time runs on a data folder.
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { readDisposable, renameFileSync, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";
import { identityOf, isAlive, isSystemError, type ProcessIdentity } from "../processes/process-identity.ts";

const LOCK = "supervisor.lock";
/** The lock's holder writes its process id here when it begins to stop. */
const STOPPING = "supervisor.stopping";
/** `npx` ends at SIGTERM, and its system notices that within this time. */
const NOTICE_MS = 1_000;
/** An orderly stop takes at most this long. */
const STOP_MS_MAX = 60_000;

/** Waits while the system that holds the folder stops. A system that keeps running is left to `takeLock`. */
export async function waitForStoppingSystem(
  path: string,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  // A folder that cannot be used gets its message later.
  const holder = existsSync(join(path, LOCK)) ? readLock(join(path, LOCK)) : undefined;
  if (holder === undefined) return;
  const isOver = () => signal.aborted || readLock(join(path, LOCK))?.pid !== holder.pid || !isAlive(holder);
  const isStopping = () => readLock(join(path, STOPPING))?.pid === holder.pid;
  if (!(await until(() => isOver() || isStopping(), NOTICE_MS)) || isOver()) return;
  say(`waiting for the system on ${path} (process ${holder.pid}), which is stopping …`);
  await until(isOver, STOP_MS_MAX);
}

/** Lets the next start wait for this process. */
export function announceStop(path: string): void {
  try {
    writeDisposableSync(join(path, STOPPING), JSON.stringify({ pid: process.pid }), { inPlace: "w" });
  } catch (error) {
    // A full or missing disk must not prevent the stop.
    if (!(error instanceof Error && "code" in error)) throw error;
  }
}

/** @throws CommandError if another system holds the lock */
export function takeLock(path: string): void {
  const file = join(path, LOCK);
  for (;;) {
    try {
      writeDisposableSync(file, JSON.stringify(identityOf(process.pid)), { inPlace: "wx" });
      return;
    } catch (error) {
      if (!isSystemError(error, "EEXIST")) throw error;
    }
    const holder = readLock(file);
    if (holder !== undefined && isAlive(holder)) {
      throw new CommandError(
        `another system (process ${holder.pid}) runs on the data folder ${path}; ` +
          "stop it first, or choose another folder with QUORUMBOOK_DATA (and other ports with PORT)",
      );
    }
    // The lock's holder was killed. A rename lets only one of several processes remove the lock.
    stealLock(file);
    rmSync(join(path, STOPPING), { force: true });
  }
}

function stealLock(file: string): void {
  const taken = `${file}.${process.pid}`;
  try {
    renameFileSync(file, taken);
  } catch (error) {
    if (isSystemError(error, "ENOENT")) return;
    throw error;
  }
  rmSync(taken, { force: true });
}

function readLock(file: string): ProcessIdentity | undefined {
  return readDisposable<ProcessIdentity>(file);
}

export function releaseLock(path: string): void {
  for (const name of [LOCK, STOPPING]) rmSync(join(path, name), { force: true });
}
