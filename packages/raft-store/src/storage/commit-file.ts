import type { CommitRecord } from "../core/fork.ts";
import { checksum } from "../encoding/checksum.ts";
import { logIndex, term as termOf } from "../units.ts";
import type { File, FileSystem } from "./file-system.ts";

const COMMIT_FILE_NAME = "committed";
const VERSION = 1;
const SLOT_BYTES = 4096;
const CRC_DIGITS = 8;

interface Stored extends Omit<CommitRecord, "leaderships"> {
  readonly version: number;
  readonly incarnation: string;
  readonly leaderships: readonly (readonly [index: number, term: number, previousTerm: number, id: number])[];
}

/**
 * A lower bound of the node's commit index (core/fork.ts). A lost or damaged file only proves less, which is not an error.
 *
 * It has two slots, each a CRC-32 in hex and JSON, padded with spaces. The first is synced when the file is created, and
 * survives a power cut. The second is overwritten without a sync, and survives a crash of the process.
 */
export class CommitFile {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #incarnation: string;
  #file: File | undefined;

  /** @param incarnation a record of another one is ignored, so a recovery lifts a fence */
  constructor(fileSystem: FileSystem, directory: string, incarnation: string) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#incarnation = incarnation;
  }

  async read(): Promise<CommitRecord | undefined> {
    if (!(await this.#fileSystem.list(this.#directory)).includes(COMMIT_FILE_NAME)) return undefined;
    const file = await this.#fileSystem.open(this.#path, "read");
    const bytes = Buffer.alloc(2 * SLOT_BYTES);
    try {
      await file.read(bytes, 0);
    } finally {
      await file.close();
    }
    return this.#decode(bytes.subarray(SLOT_BYTES)) ?? this.#decode(bytes.subarray(0, SLOT_BYTES));
  }

  /** Calls must not overlap. The first one always syncs. */
  async write(record: CommitRecord, sync: boolean): Promise<void> {
    const slot = this.#encode(record);
    if (!sync && this.#file !== undefined) return await this.#file.write([slot], SLOT_BYTES);
    await this.close();
    this.#file = await this.#fileSystem.open(`${this.#path}.tmp`, "create");
    await this.#file.write([slot, slot], 0);
    await this.#file.dataSync();
    await this.#fileSystem.rename(`${this.#path}.tmp`, this.#path);
    await this.#fileSystem.syncDirectory(this.#directory);
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#file = undefined;
    await file?.close();
  }

  get #path(): string {
    return `${this.#directory}/${COMMIT_FILE_NAME}`;
  }

  #encode(record: CommitRecord): Buffer {
    const stored: Stored = {
      version: VERSION,
      incarnation: this.#incarnation,
      ...record,
      leaderships: record.leaderships.map((each) => [each.index, each.term, each.previousTerm, each.id]),
    };
    const slot = Buffer.alloc(SLOT_BYTES, " ");
    slot.write(JSON.stringify(stored), CRC_DIGITS);
    slot.write(crcOf(slot));
    return slot;
  }

  #decode(slot: Buffer): CommitRecord | undefined {
    if (slot.toString("latin1", 0, CRC_DIGITS) !== crcOf(slot)) return undefined;
    const { version, incarnation, ...record } = JSON.parse(slot.toString("utf8", CRC_DIGITS)) as Stored;
    if (version !== VERSION || incarnation !== this.#incarnation) return undefined;
    const leaderships = record.leaderships.map(([index, term, previousTerm, id]) => ({
      index: logIndex(index),
      term: termOf(term),
      previousTerm: termOf(previousTerm),
      id,
    }));
    return { ...record, leaderships };
  }
}

function crcOf(slot: Buffer): string {
  return checksum([slot.subarray(CRC_DIGITS)])
    .toString(16)
    .padStart(CRC_DIGITS, "0");
}
