import { readU64, writeU64 } from "../encoding/bytes.ts";
import { checksum } from "../encoding/checksum.ts";
import type { File, FileSystem } from "./file-system.ts";

/** The durable end of the log: the last segment, and the end of its records. */
export interface Mark {
  readonly sequence: number;
  readonly end: number;
}

export const MARK_NAME = "mark";
/** One sector per slot, so that a torn write cannot damage the other slot. */
const SLOT_BYTES = 512;
const VERSION = 1;
const RECORD_BYTES = 24;

/**
 * Confirms the log's last write, in a second file. Inside the log, only a later write confirms an earlier one. Without
 * the mark, a bit flip in the last record would look like a torn write, and a deleted last segment would go unnoticed.
 * So the log's end is recorded here a few milliseconds after a write, unless another write follows.
 *
 * The mark is synced only for a new segment, because a sync costs as much as the log write. It survives a process
 * crash, and a power loss if the kernel has flushed it. It is never ahead of the log. A stale, lost or corrupt mark
 * only confirms less, which is not an error.
 *
 * Two alternating slots, little-endian: CRC-32 of the rest (4), version (4), sequence (8), end (8).
 */
export class DurableMark {
  readonly #file: File;
  #nextSlot = 1;
  #waiting: Mark | undefined;
  #writing: Promise<void> | undefined;
  #failure: unknown;

  private constructor(file: File) {
    this.#file = file;
  }

  /** Durably replaces the file with a new one that contains `mark`. */
  static async create(fileSystem: FileSystem, directory: string, mark: Mark): Promise<DurableMark> {
    const temporary = `${directory}/${MARK_NAME}.tmp`;
    const file = await fileSystem.open(temporary, "create");
    await file.write([encode(mark), Buffer.alloc(2 * SLOT_BYTES - RECORD_BYTES)], 0);
    await file.dataSync();
    await fileSystem.rename(temporary, `${directory}/${MARK_NAME}`);
    await fileSystem.syncDirectory(directory);
    return new DurableMark(file);
  }

  /** The latest readable mark, if any. */
  static async read(fileSystem: FileSystem, directory: string): Promise<Mark | undefined> {
    if (!(await fileSystem.list(directory)).includes(MARK_NAME)) return undefined;
    const file = await fileSystem.open(`${directory}/${MARK_NAME}`, "read");
    try {
      const bytes = Buffer.alloc(2 * SLOT_BYTES);
      await file.read(bytes, 0);
      const marks = [0, SLOT_BYTES].flatMap((at) => decode(bytes.subarray(at)) ?? []);
      return marks.sort((a, b) => b.sequence - a.sequence || b.end - a.end)[0];
    } finally {
      await file.close();
    }
  }

  /** Queues the mark for `settle`. @throws the error of an earlier write */
  note(mark: Mark): void {
    if (this.#failure !== undefined) throw this.#failure;
    this.#waiting = mark;
  }

  /** Writes the latest noted position soon. */
  settle(): void {
    if (this.#waiting !== undefined) this.#writing ??= this.#drain();
  }

  /** Durable on return. */
  async commit(mark: Mark): Promise<void> {
    this.note(mark);
    this.settle();
    await this.#writing;
    if (this.#failure !== undefined) throw this.#failure;
    await this.#file.dataSync();
  }

  /** Durable on return, unless a write has failed. */
  async close(): Promise<void> {
    this.settle();
    await this.#writing;
    if (this.#failure === undefined) await this.#file.dataSync();
    await this.#file.close();
  }

  async #drain(): Promise<void> {
    try {
      while (this.#waiting !== undefined) {
        const mark = this.#waiting;
        this.#waiting = undefined;
        await this.#file.write([encode(mark)], this.#nextSlot * SLOT_BYTES);
        this.#nextSlot = 1 - this.#nextSlot;
      }
    } catch (error) {
      this.#failure = error;
    } finally {
      this.#writing = undefined;
    }
  }
}

function encode({ sequence, end }: Mark): Buffer {
  const bytes = Buffer.alloc(RECORD_BYTES);
  bytes.writeUInt32LE(VERSION, 4);
  writeU64(bytes, sequence, 8);
  writeU64(bytes, end, 16);
  bytes.writeUInt32LE(checksum([bytes.subarray(4)]), 0);
  return bytes;
}

function decode(bytes: Buffer): Mark | undefined {
  const isValid =
    bytes.readUInt32LE(0) === checksum([bytes.subarray(4, RECORD_BYTES)]) &&
    bytes.readUInt32LE(4) === VERSION;
  return isValid ? { sequence: readU64(bytes, 8), end: readU64(bytes, 16) } : undefined;
}
