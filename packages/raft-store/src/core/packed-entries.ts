// Stores older entries in typed arrays. The log keeps hundreds of thousands for lagging followers. As objects, the
// garbage collector would copy each twice and mark it in every cycle.
import type { LogIndex, Term, UnixMillis } from "../units.ts";
import { ENTRY_TYPES, ENTRY_OVERHEAD_BYTES, type EntryType } from "./entry.ts";
import { Run } from "./run.ts";
import { RunList, runsBetween } from "./run-list.ts";

/** The columns of a run's row. */
const FIRST = 0;
const TERM = 1;
const AT = 2;
const TYPE = 3;
const SESSION = 4;
const SEQ = 5;
const COLUMNS = 6;

const PAGE_ENTRIES = 1024;
const PAGE_BYTES = 256 << 10;
/** Enough for the log between two snapshots with the default tuning. Further pages are freed. */
const SPARE_PAGES_MAX = 512;

/** A block of consecutive entries. */
class Page {
  first = 0;
  count = 0;
  /** One row per run or partial run. In the worst case, each entry is a run. */
  readonly #rows = new Float64Array(PAGE_ENTRIES * COLUMNS);
  #runs = 0;
  /** The entries' data, concatenated, and the end offset of each. */
  readonly #data: Uint8Array;
  readonly #ends = new Uint32Array(PAGE_ENTRIES);

  constructor(bytes: number) {
    this.#data = new Uint8Array(bytes);
  }

  get bytes(): number {
    return this.#data.length;
  }

  /** Empties the page for reuse. */
  reset(first: number): this {
    this.first = first;
    this.count = 0;
    this.#runs = 0;
    return this;
  }

  /** Adds as many of the run's entries as fit, starting at offset `from`. Returns the offset of the first one left. */
  add(run: Run, from: number): number {
    const used = this.#endBefore(this.count);
    const { bounds } = run;
    const start = bounds[from] as number;
    const room = this.#data.length - used + start;
    const limit = Math.min(run.length, from + PAGE_ENTRIES - this.count);
    let to = from;
    while (to < limit && (bounds[to + 1] as number) <= room) {
      this.#ends[this.count + to - from] = used + (bounds[to + 1] as number) - start;
      to += 1;
    }
    if (to === from) return from;
    const { data } = run;
    const end = bounds[to] as number;
    this.#data.set(from === 0 && end - start === data.length ? data : data.subarray(start, end), used);
    const rows = this.#rows;
    const row = this.#runs * COLUMNS;
    rows[row + FIRST] = run.index + from;
    rows[row + TERM] = run.term;
    rows[row + AT] = run.at;
    rows[row + TYPE] = ENTRY_TYPES.indexOf(run.type);
    rows[row + SESSION] = run.session;
    rows[row + SEQ] = run.seq + from;
    this.#runs += 1;
    this.count += to - from;
    return to;
  }

  /** Drops the entries from `index` on. */
  truncateFrom(index: number): void {
    this.count = index - this.first;
    while (this.#runs > 0 && this.#column(this.#runs - 1, FIRST) >= index) this.#runs -= 1;
  }

  termAt(index: number): Term {
    return this.#column(this.#runOf(index), TERM) as Term;
  }

  /** The data size of this page's entries before `index`. */
  dataBytesBefore(index: number): number {
    return this.#endBefore(Math.min(index - this.first, this.count));
  }

  /** Copies the entries from `from` through `through`, stopping at the end of the first run. */
  runAt(from: number, through: number): Run {
    const which = this.#runOf(from);
    const first = this.#column(which, FIRST);
    const last = which + 1 < this.#runs ? this.#column(which + 1, FIRST) - 1 : this.first + this.count - 1;
    const offset = from - this.first;
    const end = Math.min(through, last) - this.first + 1;
    const start = this.#endBefore(offset);
    const bounds = [0];
    for (let i = offset; i < end; i++) bounds.push((this.#ends[i] as number) - start);
    const head = {
      index: from as LogIndex,
      term: this.#column(which, TERM) as Term,
      at: this.#column(which, AT) as UnixMillis,
      type: ENTRY_TYPES[this.#column(which, TYPE)] as EntryType,
      session: this.#column(which, SESSION),
      seq: this.#column(which, SEQ) + from - first,
    };
    return new Run(head, this.#data.slice(start, this.#endBefore(end)), bounds);
  }

  /** The index of the first entry of this type at or after `index`, if any. */
  nextOf(type: EntryType, index: number): number | undefined {
    const code = ENTRY_TYPES.indexOf(type);
    for (let run = this.#runOf(index); run < this.#runs; run++) {
      if (this.#column(run, TYPE) === code) return Math.max(index, this.#column(run, FIRST));
    }
    return undefined;
  }

  #column(run: number, column: number): number {
    return this.#rows[run * COLUMNS + column] as number;
  }

  #endBefore(offset: number): number {
    return offset <= 0 ? 0 : (this.#ends[offset - 1] as number);
  }

  /** The row of the run that `index` is in. */
  #runOf(index: number): number {
    return findBlock(this.#runs, index, (run) => this.#column(run, FIRST));
  }
}

/** Binary search: the last of `count` ascending blocks whose first index is at most `index`. */
export function findBlock(count: number, index: number, firstOf: (which: number) => number): number {
  let low = 0;
  let high = count - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if (firstOf(middle) <= index) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Consecutive entries in pages. New entries are appended; old ones are freed a page at a time. */
export class PackedEntries extends RunList {
  #pages: Page[] = [];
  /** Free pages for reuse, so that a log that grows and is compacted causes no allocation or garbage collection. */
  readonly #spare: Page[] = [];
  /** The index of the first entry. */
  #first = 0;
  length = 0;

  add(run: Run): void {
    if (this.length === 0) this.#first = run.index;
    this.length += run.length;
    let added = this.#pages.at(-1)?.add(run, 0) ?? 0;
    while (added < run.length) {
      const bytes = run.dataAt(added).length;
      const page = bytes > PAGE_BYTES ? new Page(bytes) : (this.#spare.pop() ?? new Page(PAGE_BYTES));
      this.#pages.push(page.reset(run.index + added));
      added = page.add(run, added);
    }
  }

  /** The entry must exist. */
  termAt(index: LogIndex): Term {
    return this.#pageOf(index).termAt(index);
  }

  /** Copies the entries from `from` through `through`, stopping at the end of the first run. They must exist. */
  runAt(from: number, through: number): Run {
    return this.#pageOf(from).runAt(from, through);
  }

  runs(from = 0, to = this.length): readonly Run[] {
    return runsBetween(this, this.#first + from, this.#first + to - 1);
  }

  /** The runs of one type, without unpacking the others. */
  *ofType(type: EntryType): Generator<Run, void, void> {
    for (const page of this.#pages) {
      let index = page.nextOf(type, Math.max(page.first, this.#first));
      while (index !== undefined) {
        const run = page.runAt(index, Number.POSITIVE_INFINITY);
        yield run;
        const next = run.lastIndex + 1;
        index = next < page.first + page.count ? page.nextOf(type, next) : undefined;
      }
    }
  }

  /** The size, for byte limits, of the entries from `from` through `through`. They must exist. */
  bytesOf(from: number, through: number): number {
    let bytes = (through - from + 1) * ENTRY_OVERHEAD_BYTES;
    for (const page of this.#pages) bytes += page.dataBytesBefore(through + 1) - page.dataBytesBefore(from);
    return bytes;
  }

  /** Drops the entries up to `through`. */
  drop(through: number): void {
    const count = Math.min(this.length, through - this.#first + 1);
    if (count <= 0) return;
    this.#first += count;
    this.length -= count;
    const dropped = this.#pages.filter((page) => page.first + page.count <= this.#first);
    this.#pages = this.#pages.slice(dropped.length);
    this.#recycle(dropped);
  }

  /** Drops the entries from `index` on. */
  truncateFrom(index: LogIndex): void {
    const left = Math.max(0, index - this.#first);
    if (left >= this.length) return;
    this.length = left;
    const dropped = this.#pages.filter((page) => left === 0 || page.first >= index);
    this.#pages = this.#pages.slice(0, this.#pages.length - dropped.length);
    this.#pages.at(-1)?.truncateFrom(index);
    this.#recycle(dropped);
  }

  #recycle(pages: readonly Page[]): void {
    for (const page of pages) {
      if (page.bytes === PAGE_BYTES && this.#spare.length < SPARE_PAGES_MAX) this.#spare.push(page);
    }
  }

  #pageOf(index: number): Page {
    const pages = this.#pages;
    return pages[findBlock(pages.length, index, (which) => (pages[which] as Page).first)] as Page;
  }
}
