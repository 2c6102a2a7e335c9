import { spawn } from "node:child_process";
import { accessSync, constants, existsSync, writeFileSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { DatabaseSync } from "node:sqlite";
import { type DirectoryLock, LOCK_NAME } from "./file-system.ts";

const SQLITE_BUSY = 5;

/** A database that nobody refers to any more is closed, and its lock with it, though the node may still run. */
const held = new Set<DatabaseSync>();

/**
 * Node.js can lock no file, but the SQLite that comes with it does, in the way of each system: here an empty one in the
 * directory. The lock belongs to the file, and so holds between containers that share no more than that; and the kernel frees it
 * when the process ends, however it ends, so that nothing stale survives a kill or a reboot.
 *
 * On Linux such a lock is lost as soon as this process opens the file once more and closes it, as it does when it copies the
 * directory. So the directory itself is locked as well, in another way, wherever the program `flock` is there to do it.
 *
 * @throws Error if another holder is alive, or the file cannot be locked
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const database = lockedDatabase(directory);
  let handle: FileHandle | undefined;
  try {
    handle = await open(directory, constants.O_RDONLY);
    if (await isLockedByOther(handle.fd)) throw inUse(directory);
  } catch (error) {
    await handle?.close();
    database.close();
    throw error;
  }
  const directoryHandle = handle;
  held.add(database);
  return {
    release: async () => {
      held.delete(database);
      database.close();
      await directoryHandle.close();
    },
  };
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
    // Nothing is ever written to it; a journal on the disk would be made anyway.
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
 * Has `flock` lock what this process has opened: such a lock stays with the descriptor when that program has ended. False also
 * where there is no such program, or the file system knows no such locks.
 */
function isLockedByOther(descriptor: number): Promise<boolean> {
  return new Promise((resolve) => {
    const child = spawn("flock", ["-n", "-x", "3"], { stdio: ["ignore", "ignore", "pipe", descriptor] });
    let complaint = "";
    child.stderr?.on("data", (text: Buffer) => (complaint += text.toString()));
    child.on("error", () => resolve(false));
    // It complains of everything but another holder.
    child.on("close", (code) => resolve(code === 1 && complaint === ""));
  });
}

function inUse(directory: string, cause?: unknown): Error {
  return new Error(`${directory} is in use by another process`, { cause });
}
