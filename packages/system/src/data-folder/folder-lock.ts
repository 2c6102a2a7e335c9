// One system at a time runs on a data folder. A lock of the kernel decides that, because a process id means nothing in
// another container. A file also names the holder, for messages and for file systems without locks.
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { readDisposable, renameFileSync, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";
import { unlessDiskFails } from "../processes/log-file.ts";
import { identityOf, isAlive, isSystemError, type ProcessIdentity } from "../processes/process-identity.ts";
import { isKernelLocked, takeKernelLock } from "./kernel-lock.ts";
import { readRunningSystem } from "./running-system.ts";

const LOCK = "supervisor.lock";
/** The kernel's lock is on this empty file. It is hidden, because a restore empties the folder of all other names. */
const KERNEL_LOCK = ".supervisor.held";
/** The lock's holder writes its process id here when it begins to stop. */
const STOPPING = "supervisor.stopping";
/** `npx` ends at SIGTERM, and its system notices that within this time. */
const NOTICE_MS = 1_000;
/** An orderly stop takes at most this long. */
const STOP_MS_MAX = 60_000;
/** The servers of a killed launcher end by themselves within this time. */
const ORPHAN_MS_MAX = 6_000;

interface Holder extends ProcessIdentity {
  readonly hasKernelLock?: true;
}

export interface FolderLock {
  /** A second call does nothing, because the folder may have another holder by then. */
  release(): void;
}

export class FolderInUse extends CommandError {
  /** @param pid undefined if this process cannot see the holder */
  constructor(path: string, pid?: number) {
    super(
      `another system (${pid === undefined ? "perhaps in another container" : `process ${pid}`}) runs on the data folder ${path}; ` +
        "stop it first, or choose another folder with QUORUMBOOK_DATA (and other ports with PORT)",
    );
  }
}

/** Whether a process holds the folder, in any container. @param by only this one counts */
export function isLocked(path: string, by?: ProcessIdentity): boolean {
  const holder = unlessDiskFails(() => readLock(join(path, LOCK)));
  // The holder takes the kernel's lock before it writes the file.
  if (holder === undefined) return isKernelLocked(join(path, KERNEL_LOCK));
  if (by !== undefined && (by.pid !== holder.pid || by.startedAt !== holder.startedAt)) return false;
  if (isAlive(holder) || isKernelLocked(join(path, KERNEL_LOCK))) return true;
  return holder.hasKernelLock !== true && hasRunningNode(path);
}

/** Whether a system runs on the folder, in any container. */
export function isRunning(path: string): boolean {
  const system = unlessDiskFails(() => readRunningSystem(path));
  return system !== undefined && (isAlive(system.supervisor) || isLocked(path, system.supervisor));
}

/** Waits while the system that holds the folder stops. A system that keeps running is left to `takeLock`. */
export async function waitForStoppingSystem(
  path: string,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  // A folder that cannot be used gets its message later.
  const holder = existsSync(join(path, LOCK)) ? readLock(join(path, LOCK)) : undefined;
  if (holder === undefined) return;
  const isOver = () => signal.aborted || !isLocked(path, holder);
  const isStopping = () => readLock(join(path, STOPPING))?.pid === holder.pid;
  if (!(await until(() => isOver() || isStopping(), NOTICE_MS)) || isOver()) return;
  say(`waiting for the system on ${path} (process ${holder.pid}), which is stopping …`);
  await until(isOver, STOP_MS_MAX);
}

/** Waits for the nodes of a killed launcher that this process cannot stop, such as those in another container. */
export async function waitForUnseenNodes(path: string, signal: AbortSignal): Promise<void> {
  const isOver = () =>
    signal.aborted || isKernelLocked(join(path, KERNEL_LOCK)) || seesServer(path) || !hasRunningNode(path);
  await until(isOver, ORPHAN_MS_MAX);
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

/** @throws FolderInUse */
export function takeLock(path: string): FolderLock {
  const taken = takeKernelLock(join(path, KERNEL_LOCK));
  if (taken === "held") {
    const holder = readLock(join(path, LOCK));
    throw new FolderInUse(path, holder !== undefined && isAlive(holder) ? holder.pid : undefined);
  }
  const kernelLock = taken === "unavailable" ? undefined : taken;
  try {
    // The launcher of a release up to 1.0.0 has no lock of the kernel, but its nodes have.
    if (!seesServer(path) && hasRunningNode(path)) throw new FolderInUse(path);
    nameHolder(path, kernelLock !== undefined);
  } catch (error) {
    kernelLock?.release();
    throw error;
  }
  let isHeld = true;
  return {
    release() {
      if (!isHeld) return;
      isHeld = false;
      try {
        for (const name of [LOCK, STOPPING]) rmSync(join(path, name), { force: true });
      } finally {
        kernelLock?.release();
      }
    },
  };
}

/** Whether this process can see a server of the last run. A start stops those itself. */
function seesServer(path: string): boolean {
  const { processes = [] } = unlessDiskFails(() => readRunningSystem(path)) ?? {};
  return processes.some(({ identity }) => identity !== null && isAlive(identity));
}

function hasRunningNode(path: string): boolean {
  const names = unlessDiskFails(() => readdirSync(path)) ?? [];
  return names.some((name) => /^node\d+$/.test(name) && isKernelLocked(join(path, name, "lock")));
}

function nameHolder(path: string, hasKernelLock: boolean): void {
  const file = join(path, LOCK);
  const own: Holder = { ...identityOf(process.pid), ...(hasKernelLock && { hasKernelLock }) };
  for (;;) {
    try {
      writeDisposableSync(file, JSON.stringify(own), { inPlace: "wx" });
      return;
    } catch (error) {
      if (!isSystemError(error, "EEXIST")) throw error;
    }
    const holder = readLock(file);
    // After a reboot, a container's process can have the id and the start time of its predecessor.
    const isPredecessor = hasKernelLock && holder?.pid === process.pid;
    if (holder !== undefined && !isPredecessor && isAlive(holder)) throw new FolderInUse(path, holder.pid);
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

function readLock(file: string): Holder | undefined {
  return readDisposable<Holder>(file);
}
