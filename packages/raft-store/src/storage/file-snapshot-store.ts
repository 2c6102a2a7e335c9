import type { LogPosition, SnapshotMeta } from "../core/entry.ts";
import { logIndex, term } from "../units.ts";
import { type File, type FileSystem, openUncached, type ReadableFile } from "./file-system.ts";
import { BufferedWriter } from "./buffered-writer.ts";
import { SnapshotDecoder, SnapshotEncoder } from "./snapshot-codec.ts";
import type { SnapshotReceiver, SnapshotSource, SnapshotStore, StagedSnapshot } from "./snapshot-store.ts";
import { StorageDamage } from "./storage-damage.ts";

const READ_BYTES = 256 << 10;
/** Each read waits for a turn of the event loop, so a large file continues with longer ones. */
const LONG_READS = { from: 16 << 20, bytes: 1 << 20 };
/** Bytes between syncs. A short sync delays the log's own syncs less. */
const SYNC_EVERY_BYTES = 4 << 20;
const TEMPORARY = ".tmp";

/** Snapshots as files in a directory of their own. */
export class FileSnapshotStore implements SnapshotStore {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #removals = new Set<Promise<void>>();
  #latest: SnapshotMeta | undefined;

  constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
  }

  async open(): Promise<SnapshotMeta | undefined> {
    await this.#fileSystem.makeDirectory(this.#directory);
    const names = await this.#fileSystem.list(this.#directory);
    const latest = latestSnapshotName(names);
    // After a crash during publishing, the rename may exist only in the kernel's cache. Make it durable before the log
    // is compacted and the previous snapshot removed.
    if (latest !== undefined) await this.#fileSystem.syncDirectory(this.#directory);
    for (const name of names) {
      if (name !== latest && (NAME.test(name) || name.endsWith(TEMPORARY))) {
        await this.#fileSystem.remove(this.#path(name));
      }
    }
    if (latest !== undefined) {
      this.#latest = await this.#metaOf(latest);
      if (nameOf(this.#latest) !== latest) throw new StorageDamage(this.#path(latest), 0, HEADER_MISMATCH);
    }
    return this.#latest;
  }

  async *read(): AsyncIterable<Uint8Array> {
    if (this.#latest === undefined) return;
    yield* readSnapshotFile(this.#fileSystem, this.#path(nameOf(this.#latest)));
  }

  async stage(meta: SnapshotMeta, chunks: AsyncIterable<Uint8Array>): Promise<StagedSnapshot> {
    const path = this.#path(`taking${TEMPORARY}`);
    const file = await this.#fileSystem.open(path, "create");
    let complete = false;
    try {
      const encoder = new SnapshotEncoder();
      const writes = new BufferedWriter(file);
      await writes.add(encoder.head(meta));
      for await (const chunk of chunks) await writes.add(encoder.data(chunk));
      await writes.add(encoder.end());
      await writes.finish();
      complete = true;
    } finally {
      await file.close();
      if (!complete) await this.#fileSystem.remove(path).catch(() => undefined);
    }
    return this.#staged(meta, path);
  }

  async receive(): Promise<SnapshotReceiver> {
    const path = this.#path(`receiving${TEMPORARY}`);
    const file = await this.#fileSystem.open(path, "create");
    return new FileReceiver(
      file,
      (meta) => this.#staged(meta, path),
      () => this.#fileSystem.remove(path),
    );
  }

  async openSource(options: { readonly uncached?: boolean } = {}): Promise<SnapshotSource | undefined> {
    const meta = this.#latest;
    if (meta === undefined) return undefined;
    const path = this.#path(nameOf(meta));
    let file: ReadableFile;
    try {
      file = await (options.uncached
        ? openUncached(this.#fileSystem, path)
        : this.#fileSystem.open(path, "read"));
    } catch (error) {
      // A later one was published meanwhile, and this one removed.
      if (meta !== this.#latest) return this.openSource(options);
      throw error;
    }
    const bytes = await file.size();
    return {
      meta,
      bytes,
      read: async (offset, length) => {
        const chunk = new Uint8Array(Math.min(length, bytes - offset));
        return chunk.subarray(0, await file.read(chunk, offset));
      },
      close: () => file.close(),
    };
  }

  async settled(): Promise<void> {
    await Promise.all(this.#removals);
  }

  /** Runs in the background: removing a large file is slow, and a leftover does no harm. */
  #remove(name: string): void {
    const removal = this.#fileSystem
      .remove(this.#path(name))
      .catch(() => undefined)
      .finally(() => this.#removals.delete(removal));
    this.#removals.add(removal);
  }

  #staged(meta: SnapshotMeta, path: string): StagedSnapshot {
    return {
      meta,
      read: () => readSnapshotFile(this.#fileSystem, path),
      publish: async () => {
        const before = this.#latest;
        if (before !== undefined && before.index > meta.index) {
          await this.#fileSystem.remove(path);
          return false;
        }
        await this.#fileSystem.rename(path, this.#path(nameOf(meta)));
        await this.#fileSystem.syncDirectory(this.#directory);
        this.#latest = meta;
        // With an equal index, the rename has already replaced the old, corrupt file.
        if (before !== undefined && before.index < meta.index) this.#remove(nameOf(before));
        return true;
      },
      discard: () => this.#fileSystem.remove(path),
    };
  }

  async #metaOf(name: string): Promise<SnapshotMeta> {
    const file = await this.#fileSystem.open(this.#path(name), "read");
    try {
      const decoder = new SnapshotDecoder();
      for await (const bytes of chunksOf(file)) {
        decodeAt(this.#path(name), decoder, () => decoder.push(bytes));
        if (decoder.meta !== undefined) return decoder.meta;
      }
      throw new StorageDamage(this.#path(name), decoder.offset, "the snapshot's header is incomplete");
    } finally {
      await file.close();
    }
  }

  #path(name: string): string {
    return `${this.#directory}/${name}`;
  }
}

class FileReceiver implements SnapshotReceiver {
  readonly #file: File;
  readonly #staged: (meta: SnapshotMeta) => StagedSnapshot;
  readonly #remove: () => Promise<void>;
  readonly #decoder = new SnapshotDecoder();
  #received = 0;
  #unsynced = 0;

  constructor(file: File, staged: (meta: SnapshotMeta) => StagedSnapshot, remove: () => Promise<void>) {
    this.#file = file;
    this.#staged = staged;
    this.#remove = remove;
  }

  get received(): number {
    return this.#received;
  }

  async write(bytes: Uint8Array): Promise<void> {
    this.#decoder.push(bytes);
    await this.#file.write([bytes], this.#received);
    this.#received += bytes.length;
    this.#unsynced += bytes.length;
    if (this.#unsynced < SYNC_EVERY_BYTES) return;
    this.#unsynced = 0;
    await this.#file.dataSync();
  }

  async finish(): Promise<StagedSnapshot> {
    const meta = this.#decoder.finish();
    await this.#file.dataSync();
    await this.#file.close();
    return this.#staged(meta);
  }

  async abort(): Promise<void> {
    await this.#file.close();
    await this.#remove();
  }
}

/** The next chunk is read while the caller works on the last. */
async function* chunksOf(file: File): AsyncIterable<Uint8Array> {
  const size = await file.size();
  let next: Promise<Uint8Array> | undefined;
  try {
    for (let at = 0; at < size;) {
      const chunk = await (next ?? chunkAt(file, at, size));
      if (chunk.length === 0) return;
      at += chunk.length;
      next = at < size ? chunkAt(file, at, size) : undefined;
      // Its failure is thrown when it is awaited above.
      next?.catch(() => undefined);
      yield chunk;
    }
  } finally {
    // The file is closed next.
    await next?.catch(() => undefined);
  }
}

/** A new buffer each time: the chunks given out are views of it. */
async function chunkAt(file: File, at: number, size: number): Promise<Uint8Array> {
  const into = new Uint8Array(Math.min(at < LONG_READS.from ? READ_BYTES : LONG_READS.bytes, size - at));
  return into.subarray(0, await file.read(into, at));
}

/** The machine's chunks in a snapshot's file. @throws RaftError `RAFT_STORAGE_CORRUPT` */
export async function* readSnapshotFile(
  fileSystem: FileSystem,
  path: string,
): AsyncGenerator<Uint8Array, void, void> {
  const file = await fileSystem.open(path, "read");
  try {
    const decoder = new SnapshotDecoder();
    for await (const bytes of chunksOf(file)) yield* decodeAt(path, decoder, () => decoder.push(bytes));
    decodeAt(path, decoder, () => decoder.finish());
  } finally {
    await file.close();
  }
}

/** The file name of the latest snapshot, if any. */
export function latestSnapshotName(names: readonly string[]): string | undefined {
  return snapshotNames(names).at(-1);
}

/** The snapshots among the sorted names of a directory, the oldest first. */
export function snapshotNames(names: readonly string[]): string[] {
  return names.filter((name) => NAME.test(name));
}

/** Reads a snapshot to its end. @throws RaftError `RAFT_STORAGE_CORRUPT` */
export async function verifySnapshotFile(
  fileSystem: FileSystem,
  directory: string,
  name: string,
): Promise<SnapshotMeta> {
  const path = `${directory}/${name}`;
  const file = await fileSystem.open(path, "read");
  const decoder = new SnapshotDecoder();
  const decode = <T>(step: () => T): T => decodeAt(path, decoder, step);
  try {
    for await (const bytes of chunksOf(file)) decode(() => decoder.push(bytes));
    const meta = decode(() => decoder.finish());
    if (nameOf(meta) !== name) throw new StorageDamage(path, 0, HEADER_MISMATCH);
    return meta;
  } finally {
    await file.close();
  }
}

function decodeAt<T>(path: string, decoder: SnapshotDecoder, step: () => T): T {
  try {
    return step();
  } catch (cause) {
    throw new StorageDamage(path, decoder.offset, (cause as Error).message, { cause });
  }
}

const HEADER_MISMATCH = "the snapshot's header does not match its file name";
const NAME = /^\d{16}-\d{16}\.snapshot$/;

/** The last entry that the snapshot of this name holds. */
export function snapshotPosition(name: string): LogPosition {
  const [index, last] = name.split(/[-.]/).map(Number) as [number, number];
  return { index: logIndex(index), term: term(last) };
}

/** Sorts by index. */
function nameOf(meta: SnapshotMeta): string {
  return `${String(meta.index).padStart(16, "0")}-${String(meta.term).padStart(16, "0")}.snapshot`;
}
