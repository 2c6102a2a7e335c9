import { randomUUID } from "node:crypto";
import { type FileHandle, open, readdir, rm, rmdir, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { makeFolder, renameFile, syncFolder } from "@quorumbook/raft-store/platform";
import { folderTurns } from "./folder-turns.ts";
import type { Place } from "./port.ts";

/** A large file is synced in steps, so that no single call keeps the others waiting for long. */
const SYNC_EVERY_BYTES = 8 << 20;
const WRITE_BYTES_MIN = 64 << 10;
const READ_BYTES = 64 << 10;
/** Unfinished objects share one folder, so that `sweep` need not read the others. */
const DRAFTS = ".drafts";

/**
 * A folder, usually on another machine's disk. Each call to it waits for a turn of the event loop, and a busy node has few. So a
 * small object, which may hold a safety decision, takes as few calls as it can.
 */
export class FolderPlace implements Place {
  readonly #root: string;

  constructor(root: string) {
    this.#root = resolve(root);
  }

  get address(): string {
    return this.#root;
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const path = join(this.#root, name);
    const draft = join(this.#root, DRAFTS, randomUUID());
    try {
      await this.#write(draft, data);
      await this.#inTurn(() => inFolderOf(path, () => renameFile(draft, path)));
    } catch (error) {
      await this.#inTurn(() => rm(draft, { force: true })).catch(() => undefined);
      throw error;
    }
    await this.#inTurn(() => syncFolder(dirname(path)));
  }

  async get(name: string): Promise<AsyncIterable<Uint8Array> | undefined> {
    const file = await this.#open(() => open(join(this.#root, name))).catch(unlessMissing);
    return file && this.#read(file);
  }

  async sharesDiskWith(folder: string): Promise<boolean> {
    const own = await this.#inTurn(() => stat(this.#root)).catch(unlessMissing);
    return own?.dev === (await stat(folder)).dev;
  }

  async *list(folder: string, after = ""): AsyncGenerator<string> {
    const entries = await this.#inTurn(() =>
      readdir(join(this.#root, folder), { withFileTypes: true }),
    ).catch(unlessMissing);
    // Hidden files are drafts, or were left by other programs.
    const names = (entries ?? []).flatMap((entry) =>
      entry.name.startsWith(".") ? [] : entry.name + (entry.isDirectory() ? "/" : ""),
    );
    for (const name of names.toSorted()) {
      const isAround = name.endsWith("/") && after.startsWith(name);
      if (name <= after && !isAround) continue;
      if (!name.endsWith("/")) yield name;
      else
        for await (const inner of this.list(folder + name, isAround ? after.slice(name.length) : ""))
          yield name + inner;
    }
  }

  async remove(names: readonly string[]): Promise<void> {
    const paths = names.map((name) => join(this.#root, name));
    for (const path of paths) await this.#inTurn(() => rm(path, { force: true }));
    // This fails for a folder that is not empty, which is meant to stay.
    for (const folder of new Set(paths.map((path) => dirname(path))))
      await this.#inTurn(() => rmdir(folder)).catch(() => undefined);
  }

  async sweep(before: number): Promise<void> {
    const folder = join(this.#root, DRAFTS);
    for (const name of (await this.#inTurn(() => readdir(folder)).catch(unlessMissing)) ?? []) {
      const draft = await this.#inTurn(() => stat(join(folder, name))).catch(unlessMissing);
      if (draft?.isFile() === true && draft.mtimeMs < before)
        await this.#inTurn(() => rm(join(folder, name), { force: true }));
    }
  }

  /** @returns the number of bytes */
  async #fill(file: FileHandle, data: AsyncIterable<Uint8Array>): Promise<number> {
    let [bytes, unsynced] = [0, 0];
    for await (const chunk of gathered(data)) {
      bytes += chunk.length;
      await this.#inTurn(() => file.appendFile(chunk));
      if ((unsynced += chunk.length) < SYNC_EVERY_BYTES) continue;
      unsynced = 0;
      await this.#inTurn(() => file.datasync());
    }
    return bytes;
  }

  async #write(path: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const file = await this.#open(() => inFolderOf(path, () => open(path, "wx", 0o600)));
    try {
      const bytes = await this.#fill(file, data);
      await this.#inTurn(() => file.sync());
      // A network folder can accept a write, and lose it.
      const { size } = await this.#inTurn(() => file.stat());
      if (size !== bytes) throw new Error(`${this.#root} has stored ${size} of ${bytes} bytes`);
    } finally {
      this.#close(file);
    }
  }

  async *#read(file: FileHandle): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const { buffer, bytesRead } = await this.#inTurn(() =>
          file.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, null),
        );
        if (bytesRead === 0) return;
        yield buffer.subarray(0, bytesRead);
      }
    } finally {
      this.#close(file);
    }
  }

  #open(call: () => Promise<FileHandle>): Promise<FileHandle> {
    return folderTurns.run(this.#root, call, (late) => this.#close(late));
  }

  /** The folder's next call waits for this, so a file is closed before it is renamed. */
  #close(file: FileHandle): void {
    folderTurns.runAnyway(this.#root, () => file.close());
  }

  #inTurn<Result>(call: () => Promise<Result>): Promise<Result> {
    return folderTurns.run(this.#root, call);
  }
}

/** Makes the file's folder only if the call misses it. */
async function inFolderOf<Result>(file: string, call: () => Promise<Result>): Promise<Result> {
  return await call().catch(async (error: NodeJS.ErrnoException) => {
    unlessMissing(error);
    await makeFolder(dirname(file));
    return await call();
  });
}

/** Even the smallest encrypted object comes in three chunks. */
async function* gathered(data: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let waiting = Buffer.alloc(0);
  for await (const chunk of data) {
    waiting = Buffer.concat([waiting, chunk]);
    if (waiting.length < WRITE_BYTES_MIN) continue;
    yield waiting;
    waiting = Buffer.alloc(0);
  }
  if (waiting.length > 0) yield waiting;
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
}
