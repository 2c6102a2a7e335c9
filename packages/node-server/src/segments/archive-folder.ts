// A folder of segment files. Every read is checked against the hash in the book, so damage is never shown.
import { hash, randomUUID } from "node:crypto";
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { type FileHandle, open, readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeFolder, syncFolder, writeDurably } from "@quorumbook/raft-store/platform";
import { ArchiveError, type ArchiveFiles } from "@quorumbook/betting-core";
import {
  fileNameOf,
  indexBytesOf,
  indexEntryOf,
  indexOf,
  numberInName,
  SegmentIndex,
  type SegmentName,
  TRAILER_BYTES,
} from "./segment-file.ts";

/** The folder's name inside a node's data, and next to a backup. */
export const ARCHIVE_FOLDER = "archive";
/** Files are written, checked and sent in pieces of this size. */
export const PIECE_BYTES: number = 256 << 10;
/** This many indexes are cached. Each takes about 25 KB. */
const INDEXES_MAX = 512;
const UNFINISHED = ".unfinished";

export class ArchiveFolder implements ArchiveFiles {
  readonly path: string;
  /** The cached indexes by their segment's hash, oldest first. */
  readonly #indexes = new Map<string, SegmentIndex>();

  /** The folder is made with the first file. */
  constructor(path: string) {
    this.path = path;
  }

  pathOf(segment: SegmentName): string {
    return join(this.path, fileNameOf(segment));
  }

  /** Reads and checks one block. It is synchronous, because a query shows the book at one log index. */
  read(segment: SegmentName, block: number): Uint8Array {
    try {
      return withFile(this.pathOf(segment), (file) => {
        const index = this.#indexes.get(segment.hash) ?? this.#remember(segment, readIndex(file, segment));
        const stretch = index.stretch(block, 1);
        const bytes = readAt(file, stretch.offset, stretch.length);
        if (!index.matches(stretch, bytes)) throw new Error(`block ${block} is damaged`);
        return bytes;
      });
    } catch (error) {
      throw this.#unreadable(segment, block, error);
    }
  }

  /** @throws ArchiveError */
  index(segment: SegmentName): SegmentIndex {
    try {
      return withFile(this.pathOf(segment), (file) => readIndex(file, segment));
    } catch (error) {
      throw this.#unreadable(segment, 0, error);
    }
  }

  /** Reads a range of a file without checking it. The result is shorter if the file ends first. */
  async bytes(segment: SegmentName, offset: number, length: number): Promise<Uint8Array> {
    const file = await open(this.pathOf(segment));
    try {
      const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, offset);
      return buffer.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  }

  /** The whole file in checked pieces. @throws ArchiveError at the first damage */
  async *pieces(segment: SegmentName): AsyncGenerator<Uint8Array> {
    const index = this.index(segment);
    for (const stretch of index.stretches(PIECE_BYTES)) {
      const bytes = await this.bytes(segment, stretch.offset, stretch.length).catch((error: unknown) => {
        throw this.#unreadable(segment, stretch.first, error);
      });
      if (!index.matches(stretch, bytes))
        throw this.#unreadable(
          segment,
          stretch.first,
          new Error(`a block from offset ${stretch.offset} on is damaged`),
        );
      yield bytes;
    }
    yield index.bytes;
  }

  /** Reads every byte. @throws ArchiveError */
  async check(segment: SegmentName): Promise<void> {
    for await (const piece of this.pieces(segment)) void piece;
  }

  /** Writes a new segment. @returns its hash, once the file is durable */
  async write(number: number, blocks: AsyncIterable<Uint8Array>): Promise<string> {
    const written = await this.#durably(async (file) => {
      const entries: Buffer[] = [];
      let waiting: Uint8Array[] = [];
      let waitingBytes = 0;
      for await (const block of blocks) {
        entries.push(indexEntryOf(block));
        waiting.push(block);
        if ((waitingBytes += block.length) < PIECE_BYTES) continue;
        await file.appendFile(Buffer.concat(waiting));
        [waiting, waitingBytes] = [[], 0];
      }
      const index = indexOf(number, entries);
      await file.appendFile(Buffer.concat([...waiting, index]));
      return { number, hash: hash("sha256", index) };
    });
    return written.hash;
  }

  /** Stores a copy of a file, in the place of a damaged one if there is one. The copy is checked first. */
  async receive(segment: SegmentName, pieces: AsyncIterable<Uint8Array>): Promise<void> {
    await this.#durably(async (file, path) => {
      for await (const piece of pieces) await file.appendFile(piece);
      const index = withFile(path, (copy) => readIndex(copy, segment));
      for (const stretch of index.stretches(PIECE_BYTES)) {
        const { buffer } = await file.read(Buffer.alloc(stretch.length), 0, stretch.length, stretch.offset);
        if (!index.matches(stretch, buffer)) throw new Error(`the copy of ${fileNameOf(segment)} is damaged`);
      }
      return segment;
    });
  }

  /** The names of the segment files. */
  async list(): Promise<string[]> {
    return (await this.#names()).filter((name) => numberInName(name) !== undefined);
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.path, name), { force: true });
  }

  /** Removes what a crash left behind. Call it before the first write. */
  async removeUnfinished(): Promise<void> {
    for (const name of await this.#names()) if (name.endsWith(UNFINISHED)) await this.remove(name);
  }

  async #names(): Promise<string[]> {
    try {
      return await readdir(this.path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
      throw error;
    }
  }

  /** A file gets its name only when it is whole and synced. */
  async #durably(fill: (file: FileHandle, path: string) => Promise<SegmentName>): Promise<SegmentName> {
    await makeFolder(this.path);
    const draft = join(this.path, randomUUID() + UNFINISHED);
    let segment!: SegmentName;
    const write = async (file: FileHandle) => (segment = await fill(file, draft));
    await writeDurably(() => this.pathOf(segment), write, { draft });
    await syncFolder(dirname(this.path));
    return segment;
  }

  #remember({ hash: name }: SegmentName, index: SegmentIndex): SegmentIndex {
    if (this.#indexes.size === INDEXES_MAX) this.#indexes.delete(this.#indexes.keys().next().value as string);
    this.#indexes.set(name, index);
    return index;
  }

  #unreadable(segment: SegmentName, block: number, error: unknown): ArchiveError {
    const { code, message } = error as NodeJS.ErrnoException;
    const problem = `cannot be read from ${this.pathOf(segment)}: ${code === "ENOENT" ? "the file is missing" : message}`;
    return new ArchiveError("ARCHIVE_UNAVAILABLE", segment.number, block, problem);
  }
}

function withFile<Result>(path: string, use: (file: number) => Result): Result {
  const file = openSync(path, "r");
  try {
    return use(file);
  } finally {
    closeSync(file);
  }
}

function readIndex(file: number, segment: SegmentName): SegmentIndex {
  const { size } = fstatSync(file);
  const bytes =
    size < TRAILER_BYTES ? size + 1 : indexBytesOf(readAt(file, size - TRAILER_BYTES, TRAILER_BYTES));
  const index = bytes > size ? undefined : SegmentIndex.of(segment, readAt(file, size - bytes, bytes));
  if (index?.fileBytes !== size) throw new Error("the file is cut short, or its index is damaged");
  return index;
}

function readAt(file: number, offset: number, length: number): Buffer {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, readSync(file, bytes, 0, length, offset));
}
