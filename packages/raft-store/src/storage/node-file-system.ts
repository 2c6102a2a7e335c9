import { close, constants, fdatasync, fstat, ftruncate, open, read, write, writev } from "node:fs";
import * as fs from "node:fs/promises";
import { makeFolder, SYNCED_WRITES, syncFolder } from "../platform/durability.ts";
import { removeFile, renameFile } from "../platform/names.ts";
import { storageActivity } from "../platform/storage-activity.ts";
import { alignedBytes, BLOCK_BYTES, UNCACHED_READS } from "../platform/uncached-reads.ts";
import type { File, FileSystem } from "./file-system.ts";
import { lockDirectory } from "./lock-directory.ts";
import { StorageDamage } from "./storage-damage.ts";

/** The real file system, through Node.js. Errors are those of `node:fs`, except that an unreadable sector is damage. */
export const nodeFileSystem: FileSystem = {
  makeDirectory: makeFolder,
  list: async (path) => (await fs.readdir(path)).sort(),
  open: async (path, mode) => {
    const fd = await openDescriptor(path, FLAGS[mode]);
    return mode === "create-synced" && SYNCED_WRITES === undefined
      ? new SyncingFile(fd, path)
      : new NodeFile(fd, path);
  },
  openUncached: async (path) => {
    let file: UncachedFile | undefined;
    try {
      file = new UncachedFile(await openDescriptor(path, O_RDONLY | (UNCACHED_READS ?? 0)), path);
      // Some file systems refuse the flag only at the first read.
      await file.read(new Uint8Array(1), 0);
      return file;
    } catch (error) {
      await file?.close();
      if ((error as NodeJS.ErrnoException).code !== "EINVAL") throw error;
      return nodeFileSystem.open(path, "read");
    }
  },
  rename: renameFile,
  remove: removeFile,
  syncDirectory: syncFolder,
  freeBytes: async (directory) => {
    // Blocks are counted in `frsize`, which older versions of Node.js do not report.
    const stats: { bavail: number; bsize: number; frsize?: number } = await fs.statfs(directory);
    return stats.bavail * (stats.frsize ?? stats.bsize);
  },
  lock: lockDirectory,
};

const OWNER_ONLY = 0o600;

const { O_RDONLY, O_RDWR, O_CREAT, O_TRUNC } = constants;
const FLAGS = {
  read: O_RDONLY,
  create: O_RDWR | O_CREAT | O_TRUNC,
  "create-synced": O_RDWR | O_CREAT | O_TRUNC | (SYNCED_WRITES ?? 0),
};

function openDescriptor(path: string, flags: number): Promise<number> {
  return new Promise((resolve, reject) => {
    open(path, flags, OWNER_ONLY, (error, fd) => (error === null ? resolve(fd) : reject(error)));
  });
}

/** Uses the callback API, which has less overhead than `node:fs/promises`. All log writes go through here. */
class NodeFile implements File {
  readonly #fd: number;
  readonly #path: string;

  constructor(fd: number, path: string) {
    this.#fd = fd;
    this.#path = path;
  }

  size(): Promise<number> {
    return new Promise((resolve, reject) => {
      fstat(this.#fd, (error, stats) => (error === null ? resolve(stats.size) : reject(error)));
    });
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    let filled = 0;
    while (filled < into.length) {
      const bytesRead = await this.readSome(into.subarray(filled), position + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
      storageActivity.bytesRead += bytesRead;
    }
    return filled;
  }

  write(chunks: readonly Uint8Array[], position: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const writeFrom = (rest: readonly Uint8Array[], at: number): void => {
        const done = (error: Error | null, written: number): void => {
          if (error !== null) return reject(error);
          if (this.#path.includes("/snapshots/")) storageActivity.snapshotBytesWritten += written;
          const left = withoutPrefix(rest, written);
          if (left.length === 0) resolve();
          else writeFrom(left, at + written);
        };
        const [first] = rest;
        if (first === undefined) resolve();
        else if (rest.length === 1) write(this.#fd, first, 0, first.length, at, done);
        // pwritev(2) takes at most IOV_MAX (1024) buffers, and may write less than it was given.
        else writev(this.#fd, rest.slice(0, IOV_MAX), at, done);
      };
      writeFrom(chunks, position);
    });
  }

  truncate(length: number): Promise<void> {
    return promisified((done) => ftruncate(this.#fd, length, done));
  }

  dataSync(): Promise<void> {
    return promisified((done) => fdatasync(this.#fd, done));
  }

  close(): Promise<void> {
    return promisified((done) => close(this.#fd, done));
  }

  protected readSome(into: Uint8Array, position: number): Promise<number> {
    return new Promise((resolve, reject) => {
      read(this.#fd, into, 0, into.length, position, (error, bytes) => {
        if (error === null) resolve(bytes);
        else if (error.code !== "EIO") reject(error);
        else
          reject(new StorageDamage(this.#path, position, "the disk cannot read it (EIO)", { cause: error }));
      });
    });
  }
}

/** Reads whole blocks, as a descriptor that bypasses the cache demands. */
class UncachedFile extends NodeFile {
  protected override async readSome(into: Uint8Array, position: number): Promise<number> {
    const skipped = position % BLOCK_BYTES;
    const blocks = alignedBytes(Math.ceil((skipped + into.length) / BLOCK_BYTES) * BLOCK_BYTES);
    const filled = await super.readSome(blocks, position - skipped);
    const wanted = blocks.subarray(skipped, Math.min(filled, skipped + into.length));
    into.set(wanted);
    return wanted.length;
  }
}

/** Syncs after each write, on systems that have no flag for it. */
class SyncingFile extends NodeFile {
  override async write(chunks: readonly Uint8Array[], position: number): Promise<void> {
    await super.write(chunks, position);
    await this.dataSync();
  }
}

function promisified(call: (done: (error: Error | null) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    call((error) => (error === null || error === undefined ? resolve() : reject(error)));
  });
}

const IOV_MAX = 1024;

function withoutPrefix(chunks: readonly Uint8Array[], bytes: number): readonly Uint8Array[] {
  let left = bytes;
  for (const [i, chunk] of chunks.entries()) {
    if (left < chunk.length) return [chunk.subarray(left), ...chunks.slice(i + 1)];
    left -= chunk.length;
  }
  return [];
}
