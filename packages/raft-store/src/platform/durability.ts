// What makes a write and a name survive a power cut.
import { closeSync, constants, existsSync, fsyncSync, mkdirSync, openSync } from "node:fs";
import { access, mkdir, open } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { isWindowsShare } from "./file-system-kind.ts";
import { isWindows, SYSTEM } from "./system.mjs";

/**
 * The flag of `open` that makes each write durable by itself. It is undefined where `fdatasync` must follow each write.
 *
 * On macOS only `F_FULLFSYNC` empties the drive's cache (Apple's fsync(2)). Node's `fdatasync` uses that on macOS, and
 * `FlushFileBuffers` on Windows (libuv: `uv__fs_fsync` in src/unix/fs.c, `fs__sync_impl` in src/win/fs.c).
 */
export const SYNCED_WRITES: number | undefined = SYSTEM === "linux" ? constants.O_DSYNC : undefined;

/** SQLite uses `F_FULLFSYNC` only on request. The second pragma has no effect on other systems than macOS. */
export const SQLITE_DURABLE = "pragma synchronous = full; pragma fullfsync = on;";

/**
 * Windows flushes only a handle that may write (nodejs/node#3879), and libuv opens a folder like a file (`fs__open` in
 * src/win/fs.c). The flush stores the folder's entries ([MS-FSA], "Server Requests Flushing Cached Data"). etcd and
 * Prometheus open a folder in the same way (`OpenDir` in their fileutil/dir_windows.go).
 */
const FOLDER_FLAGS = isWindows ? constants.O_RDWR : constants.O_RDONLY | constants.O_DIRECTORY;

/** With these errors, a file system says that it cannot sync a folder at all. */
const CANNOT_SYNC = new Set(["EINVAL", "ENOTSUP", "ENOSYS", "EISDIR", "EPERM"]);

const OWNER_ONLY = { recursive: true, mode: 0o700 };

/** Makes the names in a folder durable. A server stops where this is impossible. */
export async function syncFolder(path: string): Promise<void> {
  try {
    const folder = await open(path, FOLDER_FLAGS);
    try {
      await folder.sync();
    } finally {
      await folder.close();
    }
  } catch (error) {
    if (!needsNoSync(error, path)) throw explained(error, path);
  }
}

/** As `syncFolder`, but it blocks. */
export function syncFolderSync(path: string): void {
  try {
    const folder = openSync(path, FOLDER_FLAGS);
    try {
      fsyncSync(folder);
    } finally {
      closeSync(folder);
    }
  } catch (error) {
    if (!needsNoSync(error, path)) throw explained(error, path);
  }
}

/** Makes a folder and its missing parents durably, for their owner alone. An existing folder stays as it is. */
export async function makeFolder(path: string): Promise<void> {
  const missing: string[] = [];
  for (const folder of upFrom(path)) {
    if (
      await access(folder).then(
        () => true,
        () => false,
      )
    )
      break;
    missing.push(folder);
  }
  await mkdir(path, OWNER_ONLY);
  for (const folder of toSyncFor(missing)) await syncFolder(folder);
}

/** As `makeFolder`, but it blocks. */
export function makeFolderSync(path: string): void {
  const missing = [...upFrom(path)].filter((folder) => !existsSync(folder));
  mkdirSync(path, OWNER_ONLY);
  for (const folder of toSyncFor(missing)) syncFolderSync(folder);
}

function* upFrom(path: string): Generator<string> {
  for (let folder = resolve(path); folder !== dirname(folder); folder = dirname(folder)) yield folder;
}

/**
 * A new folder is durable once its parent is synced. On Windows the parent may be a drive's root, which a user cannot
 * open for writing. There, the flush of a folder includes all folders above it ([MS-FSA], as above).
 *
 * @param made the new folders, the deepest first
 */
function toSyncFor(made: readonly string[]): readonly string[] {
  return isWindows ? made.slice(0, 1) : made.map((folder) => dirname(folder));
}

/**
 * Windows cannot flush a folder on a network drive (dgraph-io/badger#699), and libuv reports that as EISDIR. SMB changes
 * folders synchronously, so Linux does nothing there either (`cifs_dir_fsync` in cifsfs.c). Backups go to such drives.
 */
function needsNoSync(error: unknown, path: string): boolean {
  return (error as NodeJS.ErrnoException).code === "EISDIR" && isWindowsShare(path);
}

function explained(error: unknown, path: string): unknown {
  const { code = "" } = error as NodeJS.ErrnoException;
  if (!CANNOT_SYNC.has(code)) return error;
  const message = `the folder ${path} cannot be synced (${code}), so a power cut could lose data. Use a folder on a local disk`;
  return Object.assign(new Error(message, { cause: error }), { code });
}
