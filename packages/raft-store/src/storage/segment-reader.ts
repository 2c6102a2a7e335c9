import type { Run } from "../core/run.ts";
import { EntryRuns, runsOf } from "../core/run-list.ts";
import type { File, FileSystem } from "./file-system.ts";
import { aligned, recordAt } from "./record-codec.ts";
import { corrupt, readRecord, segmentName } from "./segment.ts";
import type { Block } from "./segment-index.ts";

/** Reads entries from segments for lagging followers, one block at a time. */
export class SegmentReader {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  /** The last block, until its end has been read: one record may be much larger than one read. */
  #unfinished: { readonly block: Block; readonly entries: EntryRuns } | undefined;
  /** The tail of the serial work queue. */
  #work: Promise<unknown> = Promise.resolve();

  constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
  }

  /**
   * The block's entries from index `from` on, limited to `bytesMax` but at least one; undefined if the segment has been
   * removed.
   *
   * @throws RaftError `RAFT_STORAGE_CORRUPT`
   */
  read(block: Block, from: number, bytesMax: number): Promise<EntryRuns | undefined> {
    const reading = this.#work.then(() => this.#read(block, from, bytesMax));
    this.#work = reading.catch(() => undefined);
    return reading;
  }

  /** Resolves when no file is in use. */
  async close(): Promise<void> {
    await this.#work;
    this.#unfinished = undefined;
  }

  async #read(block: Block, from: number, bytesMax: number): Promise<EntryRuns | undefined> {
    const entries = this.#unfinished?.block === block ? this.#unfinished.entries : await this.#load(block);
    if (entries === undefined) return undefined;
    const part = leading(entries.runs(from - block.first, block.last - block.first + 1), bytesMax);
    this.#unfinished = from + part.length <= block.last ? { block, entries } : undefined;
    return part;
  }

  async #load(block: Block): Promise<EntryRuns | undefined> {
    const path = `${this.#directory}/${segmentName(block.sequence)}`;
    let file: File;
    try {
      file = await this.#fileSystem.open(path, "read");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
    try {
      const bytes = Buffer.allocUnsafe(block.end - block.offset);
      return entriesIn(bytes.subarray(0, await file.read(bytes, block.offset)), block, path);
    } finally {
      await file.close();
    }
  }
}

/** Stops at the block's last entry. Later records were truncated, and a crash may have damaged them. */
function entriesIn(bytes: Buffer, { salt, offset: start, last }: Block, path: string): EntryRuns {
  const runs: Run[] = [];
  for (let at = 0; (runs.at(-1)?.lastIndex ?? 0) < last;) {
    const offset = start + at;
    const found = recordAt(bytes, { salt, offset }, at);
    if (found === undefined) throw corrupt(path, offset, "a record that was written here is damaged");
    const record = readRecord(bytes.subarray(at, at + found.length), path, offset);
    if ("entries" in record) for (const run of runsOf(record.entries)) runs.push(run);
    at = aligned(at + found.length);
  }
  return new EntryRuns(runs);
}

/** The first entries that fit in `bytesMax`; at least one. */
function leading(runs: readonly Run[], bytesMax: number): EntryRuns {
  let count = 0;
  let bytesLeft = bytesMax;
  for (const run of runs) {
    count += run.countWithin(bytesLeft);
    bytesLeft -= run.bytes;
    if (bytesLeft <= 0) break;
  }
  return new EntryRuns(runs).slice(0, Math.max(1, count));
}
