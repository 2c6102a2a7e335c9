// A NATS node's local data: the identity of its stream, and the latest snapshot with its position. It speeds up
// the start, and keeps the book if the servers lose messages. After a restore, the folder has the book before they do.
import { createHash } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { type FileHandle, open, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  makeFolder,
  readDurable,
  renameFile,
  syncFolder,
  writeDurably,
} from "@quorumbook/raft-store/platform";
import { EMPTY, type ReplicaState } from "./replica.ts";
import type { StreamIdentity } from "./stream-identity.ts";
import type { StoredSnapshot } from "@quorumbook/raft-store";

const IDENTITY = "stream.json";
const SNAPSHOT = "book.snapshot";
const RECEIVED = "received.snapshot";
const SEED = "restore.json";
const FORMAT = 1;
const LENGTH_BYTES = 4;
const HASH = "sha256";
const HASH_BYTES = 32;
/** No part of a snapshot is longer, so a greater length means damage. */
const PART_BYTES_MAX = 64 << 20;

const READ_BYTES = 1 << 20;

interface ReadSnapshot {
  readonly state: ReplicaState;
  /** The bytes of the book. Their checksum is verified only after the last part. */
  readonly parts: AsyncGenerator<Buffer, void, void>;
}

export interface OpenSnapshot {
  /** Reads the file unchanged. Like `read`, it may be called again. */
  bytes(): AsyncIterable<Uint8Array>;
  read(): Promise<ReadSnapshot>;
  close(): Promise<void>;
}

/** The folder's files are damaged, or belong to another cluster. */
export class DataDamaged extends Error {
  constructor(file: string, what: string, options?: ErrorOptions) {
    super(`${file} ${what}. Empty the folder: the node then gets its book from the NATS servers`, options);
    this.name = "DataDamaged";
  }
}

export class DataFolder {
  readonly #path: string;

  /** For reading only. A node uses `open`. */
  constructor(path: string) {
    this.#path = path;
  }

  static async open(path: string): Promise<DataFolder> {
    await makeFolder(path);
    await rm(join(path, `${SNAPSHOT}.tmp`), { force: true });
    return new DataFolder(path);
  }

  /** Returns the stream that this folder's data are from, or undefined for a new folder. @throws DataDamaged */
  async identity(): Promise<StreamIdentity | undefined> {
    const file = join(this.#path, IDENTITY);
    const text = await readIfThere(file);
    if (text === undefined) return undefined;
    try {
      const { name, created, history } = JSON.parse(text) as Record<string, unknown>;
      if (typeof name === "string" && typeof created === "string")
        return { name, created, ...(typeof history === "string" && { history }) };
    } catch (cause) {
      throw new DataDamaged(file, "is no JSON", { cause });
    }
    throw new DataDamaged(file, "does not name a stream");
  }

  /** Durable on return. */
  async rememberIdentity(identity: StreamIdentity): Promise<void> {
    await this.#replace(IDENTITY, async (file) => {
      await file.writeFile(JSON.stringify(identity));
    });
  }

  get path(): string {
    return this.#path;
  }

  /** The history that `quorumbook restore` has prepared this folder for. It counts until the node has found that stream. */
  async seededHistory(): Promise<string | undefined> {
    return readDurable<{ history: string }>(join(this.#path, SEED), "Restore again, into an empty folder")
      ?.history;
  }

  async seed(history: string): Promise<void> {
    await this.#replace(SEED, (file) => file.writeFile(JSON.stringify({ history })));
  }

  /** The latest snapshot, which stays readable when it is replaced. Undefined if there is none. */
  async openSnapshot(): Promise<OpenSnapshot | undefined> {
    const path = join(this.#path, SNAPSHOT);
    if (!(await exists(path))) return undefined;
    const file = await open(path);
    const bytes = (): AsyncIterable<Uint8Array> => bytesOf(file);
    return { bytes, read: () => readSnapshot(bytes(), path), close: () => file.close() };
  }

  /** Stores and checks a copy of another node's snapshot, for `adoptReceived`. */
  async receiveSnapshot(bytes: AsyncIterable<Uint8Array>): Promise<void> {
    await this.#replace(RECEIVED, async (file) => {
      async function* written(): AsyncGenerator<Uint8Array> {
        for await (const chunk of bytes) {
          await writeAll(file, chunk);
          yield chunk;
        }
      }
      await checkSnapshot(written(), "the snapshot on the NATS servers");
    });
  }

  /** Like `restore`, with the received snapshot. That replaces the node's own only if `restore` accepts it. */
  async adoptReceived(
    restore: (chunks: AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<ReplicaState | undefined> {
    const state = await this.restore(restore, RECEIVED);
    await renameFile(join(this.#path, RECEIVED), join(this.#path, SNAPSHOT));
    await syncFolder(this.#path);
    return state;
  }

  async removeSnapshot(): Promise<void> {
    await rm(join(this.#path, SNAPSHOT), { force: true });
  }

  /**
   * Gives the book of the latest snapshot to `restore`, and checks it to its last byte.
   *
   * @returns the replica's state at that snapshot, or undefined if there is no snapshot
   * @throws DataDamaged
   */
  async restore(
    restore: (chunks: AsyncIterable<Uint8Array>) => Promise<void>,
    name = SNAPSHOT,
  ): Promise<ReplicaState | undefined> {
    const path = join(this.#path, name);
    if (!(await exists(path))) return undefined;
    const { state, parts } = await readSnapshot(createReadStream(path, { highWaterMark: READ_BYTES }), path);
    await restore(parts);
    // `restore` may stop at the end of the book, but the checksum follows it.
    if ((await parts.next()).done !== true) throw new DataDamaged(path, "has unexpected data after the book");
    return state;
  }

  /**
   * Replaces the previous snapshot; durable on return.
   *
   * @param verify receives the chunks as they are read back. If it rejects, the previous snapshot stays
   */
  async writeSnapshot(
    state: ReplicaState,
    chunks: AsyncIterable<Uint8Array>,
    verify?: (chunks: AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<void> {
    await this.#replace(SNAPSHOT, async (file, draft) => {
      const hash = createHash(HASH);
      const write = async (part: Uint8Array): Promise<void> => {
        const length = Buffer.alloc(LENGTH_BYTES);
        length.writeUInt32LE(part.length);
        hash.update(length).update(part);
        await writeAll(file, length);
        await writeAll(file, part);
      };
      await write(Buffer.from(JSON.stringify({ format: FORMAT, ...state }), "utf8"));
      for await (const chunk of chunks) if (chunk.length > 0) await write(chunk);
      await writeAll(file, Buffer.alloc(LENGTH_BYTES));
      await writeAll(file, hash.digest());
      if (verify === undefined) return;
      const parts = readParts(createReadStream(draft, { highWaterMark: READ_BYTES }), draft);
      await parts.next();
      await verify(parts);
    });
  }

  async #replace(name: string, write: (file: FileHandle, draft: string) => Promise<void>): Promise<void> {
    const path = join(this.#path, name);
    await writeDurably(path, write, { draft: `${path}.tmp` });
  }
}

export function isNatsFolder(path: string): boolean {
  return [IDENTITY, SEED].some((name) => existsSync(join(path, name)));
}

/** Prepares an empty folder for the stream of a restored book. A node with the book creates that stream; others wait for it. */
export async function seedNatsFolder(path: string, history: string, backup?: StoredSnapshot): Promise<void> {
  const folder = await DataFolder.open(path);
  if (backup !== undefined) {
    const { index, at, machineVersion: version = 1, data } = backup;
    await folder.writeSnapshot({ ...EMPTY, index, at, version }, data);
  }
  await folder.seed(history);
}

/** Reads every byte. @throws DataDamaged */
export async function checkSnapshot(bytes: AsyncIterable<Uint8Array>, name: string): Promise<void> {
  for await (const part of (await readSnapshot(bytes, name)).parts) void part;
}

async function readSnapshot(bytes: AsyncIterable<Uint8Array>, name: string): Promise<ReadSnapshot> {
  const parts = readParts(bytes, name);
  const head = await parts.next();
  if (head.done === true) throw new DataDamaged(name, "is empty");
  const { format, ...state } = parseHead(head.value, name);
  if (format !== FORMAT)
    throw new DataDamaged(name, `has the format ${format}, which this program does not know`);
  return { state, parts };
}

function parseHead(bytes: Buffer, name: string): ReplicaState & { format: number } {
  try {
    return JSON.parse(bytes.toString("utf8")) as ReplicaState & { format: number };
  } catch (cause) {
    throw new DataDamaged(name, "is damaged", { cause });
  }
}

async function* bytesOf(file: FileHandle): AsyncGenerator<Uint8Array> {
  for (let at = 0; ;) {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, at);
    if (bytesRead === 0) return;
    at += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

/** Each part follows its length. A length of 0 and the hash of everything end the file. */
async function* readParts(
  source: AsyncIterable<Uint8Array>,
  path: string,
): AsyncGenerator<Buffer, void, void> {
  const hash = createHash(HASH);
  let pending: Buffer = Buffer.alloc(0);
  for await (const bytes of source) {
    pending = Buffer.concat([pending, bytes]);
    while (pending.length >= LENGTH_BYTES) {
      const length = pending.readUInt32LE();
      if (length === 0) break;
      if (length > PART_BYTES_MAX) throw new DataDamaged(path, "is damaged");
      const end = LENGTH_BYTES + length;
      if (pending.length < end) break;
      hash.update(pending.subarray(0, end));
      yield pending.subarray(LENGTH_BYTES, end);
      pending = pending.subarray(end);
    }
  }
  const isWhole =
    pending.length === LENGTH_BYTES + HASH_BYTES &&
    pending.readUInt32LE() === 0 &&
    pending.subarray(LENGTH_BYTES).equals(hash.digest());
  if (!isWhole) throw new DataDamaged(path, "is damaged");
}

async function writeAll(file: FileHandle, bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length;) {
    at += (await file.write(bytes, at, bytes.length - at)).bytesWritten;
  }
}

async function exists(path: string): Promise<boolean> {
  try {
    await stat(path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw error;
  }
}

async function readIfThere(path: string): Promise<string | undefined> {
  return (await exists(path)) ? readFile(path, "utf8") : undefined;
}
