// The bytes of a segment's file, which are equal on all nodes:
//
//   the blocks, as the book gave them
//   for each block: its length (4 bytes), its SHA-256 (32)
//   number of blocks (4), number of the segment (4), version (4), "QBAR"
//
// The last two parts are the index. The segment's hash is the SHA-256 of the index, so it covers every byte, and each
// block can be checked by itself. Numbers are little-endian.
import { hash } from "node:crypto";
import type { Segment } from "@quorumbook/betting-core";

const VERSION = 1;
const MAGIC = "QBAR";
const ENTRY_BYTES = 36;
export const TRAILER_BYTES = 16;

/** What names a file. */
export type SegmentName = Pick<Segment, "number" | "hash">;

/** Names are cached, because a node looks for each of its thousands of files whenever one changes. */
const fileNames = new WeakMap<SegmentName, string>();

/** Returns a name such as `00000007-9f2c44d1a0b87e63.segment`. */
export function fileNameOf(segment: SegmentName): string {
  let name = fileNames.get(segment);
  if (name === undefined) {
    name = `${String(segment.number).padStart(8, "0")}-${segment.hash.slice(0, 16)}.segment`;
    fileNames.set(segment, name);
  }
  return name;
}

/** The segment's number; undefined for any other file. */
export function numberInName(file: string): number | undefined {
  return /^\d{8}-[0-9a-f]{16}\.segment$/.test(file) ? Number(file.slice(0, 8)) : undefined;
}

export function indexEntryOf(block: Uint8Array): Buffer {
  const entry = Buffer.alloc(ENTRY_BYTES);
  entry.writeUInt32LE(block.length);
  hash("sha256", block, "buffer").copy(entry, 4);
  return entry;
}

export function indexOf(number: number, entries: readonly Buffer[]): Buffer {
  const trailer = Buffer.alloc(TRAILER_BYTES);
  trailer.writeUInt32LE(entries.length, 0);
  trailer.writeUInt32LE(number, 4);
  trailer.writeUInt32LE(VERSION, 8);
  trailer.write(MAGIC, 12, "latin1");
  return Buffer.concat([...entries, trailer]);
}

/** The length of the index that ends with this trailer. */
export function indexBytesOf(trailer: Buffer): number {
  return trailer.readUInt32LE(0) * ENTRY_BYTES + TRAILER_BYTES;
}

/** Blocks that follow each other in a file. */
export interface Stretch {
  readonly first: number;
  readonly count: number;
  readonly offset: number;
  readonly length: number;
}

/** An index that has the segment's hash. */
export class SegmentIndex {
  readonly bytes: Buffer;
  /** Where each block begins, and where the last one ends. */
  readonly #offsets: Float64Array;

  /** Checks an index against the segment's hash. It returns undefined if they do not match. */
  static of(segment: SegmentName, bytes: Uint8Array): SegmentIndex | undefined {
    return hash("sha256", bytes) === segment.hash ? new SegmentIndex(Buffer.from(bytes)) : undefined;
  }

  private constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.#offsets = new Float64Array((bytes.length - TRAILER_BYTES) / ENTRY_BYTES + 1);
    for (let block = 0, end = 0; block < this.blocks; block++) {
      end += bytes.readUInt32LE(block * ENTRY_BYTES);
      this.#offsets[block + 1] = end;
    }
  }

  get blocks(): number {
    return this.#offsets.length - 1;
  }

  get fileBytes(): number {
    return this.stretch(0, this.blocks).length + this.bytes.length;
  }

  stretch(first: number, count: number): Stretch {
    const [offset, end] = [this.#offsets[first], this.#offsets[first + count]];
    if (offset === undefined || end === undefined) throw new RangeError(`the segment has no block ${first}`);
    return { first, count, offset, length: end - offset };
  }

  /** All blocks, in stretches of at most so many bytes. A larger block is a stretch of its own. */
  *stretches(bytesMax: number): Generator<Stretch> {
    for (let first = 0, count = 1; first < this.blocks; first += count, count = 1) {
      while (first + count < this.blocks && this.stretch(first, count + 1).length <= bytesMax) count++;
      yield this.stretch(first, count);
    }
  }

  /** Whether the bytes are exactly those of the stretch. */
  matches({ first, count, offset, length }: Stretch, bytes: Uint8Array): boolean {
    if (bytes.length !== length) return false;
    for (let block = first; block < first + count; block++) {
      const own = this.stretch(block, 1);
      const entry = indexEntryOf(bytes.subarray(own.offset - offset, own.offset - offset + own.length));
      if (!entry.equals(this.bytes.subarray(block * ENTRY_BYTES, (block + 1) * ENTRY_BYTES))) return false;
    }
    return true;
  }
}
