/**
 * The minimal file system interface for a durable log and snapshots.
 *
 * For the caller: a write is durable once a later `dataSync` of the same file has resolved (see `open` for another
 * way); a name (created, renamed or removed) once a later `syncDirectory` has. Until then a crash may keep any part of
 * it, in any order. Any rejection is final: the state of the file is unknown and nothing may be retried on it, since a
 * kernel may have dropped the pages it could not write and report success the next time.
 *
 * For the implementer: calls on one file are made one after another, except `read`, which may overlap others. Paths are
 * absolute, `/`-separated and lie under the directory the store was opened with.
 */
export interface FileSystem {
  /** Makes the directory and its missing parents, durably; no error if it exists. */
  makeDirectory(path: string): Promise<void>;
  /** Names of the entries of a directory, sorted by code unit. */
  list(path: string): Promise<string[]>;
  /**
   * Opens a file. `read`: it must exist. `create`: it is made empty, for reading and writing, replacing any file of
   * that name. `create-synced`: the same, and each write is durable when it resolves, as if `dataSync` had followed:
   * on Linux, one system call instead of two, for a log that syncs every write anyway.
   */
  open(path: string, mode: "read" | "create" | "create-synced"): Promise<File>;
  /** Like `open` with `read`, but reads come from the disk and not from a cache, if the system allows that. */
  openUncached?(path: string): Promise<ReadableFile>;
  /** Renames a file, atomically replacing any file of that name. Open handles stay valid. On Windows it fails if the replaced file stays open. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file. */
  remove(path: string): Promise<void>;
  /** Makes the names in a directory durable. */
  syncDirectory(path: string): Promise<void>;
  /** Bytes that this process may still write on the file system that holds the directory. */
  freeBytes(directory: string): Promise<number>;
  /**
   * Locks the directory exclusively, until `release` or the end of the process. May leave an empty file named
   * `LOCK_NAME`.
   *
   * @throws Error if another holder is alive
   */
  lock(directory: string): Promise<DirectoryLock>;
}

export type ReadableFile = Pick<File, "size" | "read" | "close">;

/** Opens a file to check what the disk holds. */
export function openUncached(fileSystem: FileSystem, path: string): Promise<ReadableFile> {
  return fileSystem.openUncached?.(path) ?? fileSystem.open(path, "read");
}

export const LOCK_NAME = "lock";

export interface DirectoryLock {
  release(): Promise<void>;
}

export interface File {
  /** Bytes in the file. */
  size(): Promise<number>;
  /** Fills `into` from `position` on; resolves to the bytes read, fewer only at the end of the file. */
  read(into: Uint8Array, position: number): Promise<number>;
  /** Writes all chunks one after another from `position` on, growing the file as needed. */
  write(chunks: readonly Uint8Array[], position: number): Promise<void>;
  /** Truncates the file to `length` bytes. */
  truncate(length: number): Promise<void>;
  /** On return everything written to this file, and its length, survives a loss of power. */
  dataSync(): Promise<void>;
  close(): Promise<void>;
}
