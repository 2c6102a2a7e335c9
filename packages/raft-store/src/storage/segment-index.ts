import type { Run } from "../core/run.ts";
import { runsOf } from "../core/run-list.ts";
import type { LogPosition } from "../core/entry.ts";
import type { LogRecord, RecordLocation } from "./record-codec.ts";

/** A block ends with the record that makes it this large. */
const BLOCK_BYTES = 256 << 10;

/** Where a record is, or several consecutive ones. */
export interface Extent extends RecordLocation {
  readonly sequence: number;
  readonly end: number;
}

/** Consecutive records that hold the entries `first` to `last`. Entries after `last` were truncated. */
export interface Block extends Extent {
  readonly first: number;
  readonly last: number;
}

/** Tells which part of which segment holds an entry, so that nobody has to read a whole segment for it. */
export class SegmentIndex {
  /** Ascending, without overlap. */
  #blocks: Block[] = [];
  /** Whether the last block may grow. */
  #isOpen = false;

  /** Takes each record, in the order of the log. */
  add(record: LogRecord, extent: Extent): void {
    if (record.kind === "reset") this.#blocks = [];
    else if (record.kind === "truncate") this.#truncate(record.after);
    else if (record.kind !== "hard-state") this.#append(runsOf(record.entries), extent);
  }

  /** The block that holds this entry, if any. */
  find(index: number): Block | undefined {
    return this.#blocks.find(({ first, last }) => first <= index && index <= last);
  }

  /** The segment is removed or replaced. */
  forget(sequence: number): void {
    this.#blocks = this.#blocks.filter((block) => block.sequence !== sequence);
  }

  #append(runs: readonly Run[], extent: Extent): void {
    const last = (runs.at(-1) as Run).lastIndex;
    const block = this.#blocks.at(-1);
    if (this.#isOpen && block?.sequence === extent.sequence && block.end - block.offset < BLOCK_BYTES) {
      this.#blocks[this.#blocks.length - 1] = { ...block, end: extent.end, last };
    } else {
      this.#blocks.push({ ...extent, first: (runs[0] as Run).index, last });
    }
    this.#isOpen = true;
  }

  #truncate({ index }: LogPosition): void {
    this.#blocks = this.#blocks
      .filter(({ first }) => first <= index)
      .map((block) => ({ ...block, last: Math.min(block.last, index) }));
    this.#isOpen = false;
  }
}
