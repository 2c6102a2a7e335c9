import { spawn } from "node:child_process";
import { accessSync, constants, existsSync, writeFileSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { DatabaseSync } from "node:sqlite";
import { hasFlock } from "../platform/system.mjs";
import { type DirectoryLock, LOCK_NAME } from "./file-system.ts";

const SQLITE_BUSY = 5;

/** Keeps the locks reachable. Garbage collection would close their files and release them while the node runs. */
const held = new Set<DirectoryLock>();

/**
 * Locks a data directory. Node.js has no file locks, but its bundled SQLite has portable ones, so this locks an empty
 * database file. The lock works between containers that share only the directory. The kernel releases it when the
 * process exits, so a kill or reboot leaves no stale lock.
 *
 * On Linux, a process loses such a lock when it opens and closes the file again, for example to copy the directory. So
 * the directory itself is also locked with the `flock` program, if that is installed.
 *
 * @throws Error if another process holds the lock, or the file cannot be locked
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const database = lockedDatabase(directory);
  let handle: FileHandle | undefined;
  try {
    handle = await open(directory, constants.O_RDONLY);
    if (hasFlock && (await isLockedByOther(handle.fd))) throw inUse(directory);
  } catch (error) {
    await handle?.close();
    database.close();
    throw error;
  }
  const directoryHandle = handle;
  const lock: DirectoryLock = {
    release: async () => {
      held.delete(lock);
      database.close();
      await directoryHandle.close();
    },
  };
  held.add(lock);
  return lock;
}

function lockedDatabase(directory: string): DatabaseSync {
  let database: DatabaseSync | undefined;
  try {
    // Any user who can read the file can lock it. An existing file is not opened here: closing it would drop a lock.
    if (!existsSync(`${directory}/${LOCK_NAME}`))
      writeFileSync(`${directory}/${LOCK_NAME}`, "", { mode: 0o600 });
    database = new DatabaseSync(`${directory}/${LOCK_NAME}`);
    // On a read-only file SQLite takes only a shared lock.
    accessSync(`${directory}/${LOCK_NAME}`, constants.W_OK);
    // Nothing is written, but SQLite would still create a journal file.
    database.exec("pragma journal_mode = memory; begin exclusive");
    return database;
  } catch (cause) {
    database?.close();
    const { errcode, message } = cause as Error & { readonly errcode?: number };
    if (errcode === SQLITE_BUSY) throw inUse(directory, cause);
    throw new Error(`${directory} cannot be locked: ${message}`, { cause });
  }
}

/**
 * Runs `flock` on this process's descriptor, which keeps the lock after `flock` exits. Also returns false if the
 * program is missing or the file system does not support such locks.
 */
function isLockedByOther(descriptor: number): Promise<boolean> {
  return new Promise((resolve) => {
    const child = spawn("flock", ["-n", "-x", "3"], { stdio: ["ignore", "ignore", "pipe", descriptor] });
    let errorText = "";
    child.stderr?.on("data", (text: Buffer) => (errorText += text.toString()));
    child.on("error", () => resolve(false));
    // `flock` prints a message for every failure except a lock conflict.
    child.on("close", (code) => resolve(code === 1 && errorText === ""));
  });
}

function inUse(directory: string, cause?: unknown): Error {
  return new Error(`${directory} is in use by another process`, { cause });
}
