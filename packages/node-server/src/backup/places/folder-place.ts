import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, open, readdir, rename, rm, rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Place } from "./port.ts";

/** A folder, usually on another machine's disk. */
export class FolderPlace implements Place {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  async put(name: string, data: AsyncIterable<Uint8Array>): Promise<void> {
    const path = join(this.#root, name);
    const made = await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    const draft = join(dirname(path), `.${randomUUID()}`);
    try {
      await pipeline(data, createWriteStream(draft, { mode: 0o600, flush: true }));
      await rename(draft, path);
    } catch (error) {
      await rm(draft, { force: true });
      throw error;
    }
    const top = dirname(made ?? path);
    for (let folder = dirname(path); ; folder = dirname(folder)) {
      await syncFolder(folder);
      if (folder.length <= top.length) return;
    }
  }

  async get(name: string): Promise<AsyncIterable<Uint8Array> | undefined> {
    return (await open(join(this.#root, name)).catch(unlessMissing))?.createReadStream();
  }

  async *list(folder: string, after = ""): AsyncGenerator<string> {
    const entries =
      (await readdir(join(this.#root, folder), { withFileTypes: true }).catch(unlessMissing)) ?? [];
    // Hidden files are drafts, or were left by other programs.
    const names = entries.flatMap((entry) =>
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
    for (const path of paths) await rm(path, { force: true });
    // This fails for a folder that is not empty, which is meant to stay.
    for (const folder of new Set(paths.map((path) => dirname(path))))
      await rmdir(folder).catch(() => undefined);
  }
}

function unlessMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ENOENT") throw error;
}

async function syncFolder(path: string): Promise<void> {
  const folder = await open(path);
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}
