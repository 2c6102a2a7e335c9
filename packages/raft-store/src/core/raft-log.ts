// The log in memory: every entry since the compaction point, contiguous, indexed from `base` on (§5.3, §7).
import { assertInvariant } from "../errors.ts";
import type { LogIndex, Term, UnixMillis } from "../units.ts";
import type { Entry, EntryList, EntryType, LogPosition } from "./entry.ts";
import { PackedEntries, findBlock } from "./packed-entries.ts";
import type { Run } from "./run.ts";
import { EntryRuns, RunList, runsBetween, runsOf } from "./run-list.ts";

/** A read-only view for the driver and for checkers. */
export interface LogView {
  readonly base: LogPosition;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  termAt(index: LogIndex): Term | undefined;
  entryAt(index: LogIndex): Entry | undefined;
  slice(from: LogIndex, through: LogIndex, bytesMax?: number): EntryList;
  read(from: LogIndex, through: LogIndex): EntryList;
  ofType(type: EntryType): Iterable<Entry>;
}

interface LogEnd {
  readonly lastIndex: LogIndex;
  readonly term: Term;
  readonly at: UnixMillis | undefined;
}

export class RaftLog implements LogView {
  #base: LogPosition;
  /** The older entries, and perhaps some before the base. */
  readonly #packed: PackedEntries;
  /** The newer entries, from `#packedThrough` + 1 on. */
  #runs: Run[] = [];
  /** The index of the last packed entry; the base's if none is packed. */
  #packedThrough: number;
  /** The run of the last entry, or the base if the log is empty. */
  #last: LogEnd;

  /** @param entries the entries after `base`; the log takes ownership of a `PackedEntries` */
  constructor(base: LogPosition, entries: EntryList) {
    this.#base = base;
    const packed = entries instanceof PackedEntries;
    this.#packed = packed ? entries : new PackedEntries();
    this.#packedThrough = base.index + this.#packed.length;
    this.#last = this.#findLast();
    if (!packed) this.append(entries);
  }

  /** The position before the first entry held. */
  get base(): LogPosition {
    return this.#base;
  }

  get lastIndex(): LogIndex {
    return this.#last.lastIndex;
  }

  get lastTerm(): Term {
    return this.#last.term;
  }

  /** `at` of the last entry held, if any. */
  get lastAt(): UnixMillis | undefined {
    return this.#last.at;
  }

  /** Undefined if the index is compacted or beyond the end. */
  termAt(index: LogIndex): Term | undefined {
    if (index === this.#base.index) return this.#base.term;
    if (index < this.#base.index || index > this.lastIndex) return undefined;
    return index > this.#packedThrough ? this.#unpackedRunAt(index).term : this.#packed.termAt(index);
  }

  entryAt(index: LogIndex): Entry | undefined {
    if (index <= this.#base.index || index > this.lastIndex) return undefined;
    return this.runAt(index, index).entryAt(0);
  }

  /** The entries from `from` through `through`, limited to `bytesMax`. The first is included whatever its size. */
  slice(from: LogIndex, through: LogIndex, bytesMax = Number.POSITIVE_INFINITY): EntryRuns {
    assertInvariant(from > this.#base.index, "read of compacted entries", { from, base: this.#base.index });
    const found: Run[] = [];
    let bytesLeft = bytesMax;
    const last = Math.min(through, this.lastIndex);
    for (let index: number = from; index <= last;) {
      const run = this.runAt(index, last);
      const fitting = run.countWithin(bytesLeft);
      const count = found.length === 0 ? Math.max(1, fitting) : fitting;
      if (count > 0) found.push(run.cut(0, count));
      if (count < run.length) break;
      bytesLeft -= run.bytes;
      index += count;
    }
    return new EntryRuns(found);
  }

  /** Like `slice`, but packed entries are copied only when they are read. At a start, the whole log is packed. */
  read(from: LogIndex, through: LogIndex): EntryList {
    return from > this.#packedThrough ? this.slice(from, through) : new LogRange(this, from, through);
  }

  /** The entries from `from` through `through`, stopping at the end of the first run. They must exist. */
  runAt(from: number, through: number): Run {
    if (from <= this.#packedThrough) return this.#packed.runAt(from, through);
    const run = this.#unpackedRunAt(from);
    return run.cut(from - run.index, Math.min(run.lastIndex, through) - run.index + 1);
  }

  /** The entries of one type, in order. */
  *ofType(type: EntryType): Generator<Entry, void, void> {
    for (const run of this.#packed.ofType(type)) yield* new EntryRuns([run]);
    yield* new EntryRuns(this.#runs.filter((run) => run.type === type));
  }

  /** The size, for byte limits, of the entries from `from` through `through`. They must exist. */
  bytesOf(from: LogIndex, through: LogIndex): number {
    const offset = this.#packedThrough + 1;
    let bytes = from < offset ? this.#packed.bytesOf(from, Math.min(through, this.#packedThrough)) : 0;
    for (let index = Math.max(from, offset); index <= through;) {
      const run = this.#unpackedRunAt(index);
      const next = Math.min(run.lastIndex, through) + 1;
      bytes += run.bytesOf(index - run.index, next - run.index);
      index = next;
    }
    return bytes;
  }

  append(entries: EntryList): void {
    for (const run of runsOf(entries)) {
      const { lastIndex, lastTerm } = this;
      assertInvariant(run.index === lastIndex + 1, "entries are contiguous", {
        last: lastIndex,
        index: run.index,
      });
      assertInvariant(run.term >= lastTerm, "terms never decrease along the log", {
        last: lastTerm,
        term: run.term,
      });
      this.#runs.push(run);
      this.#last = run;
    }
  }

  /**
   * Stores committed entries as bytes, because they are rarely read again.
   *
   * @param through an index that is committed
   */
  pack(through: LogIndex): void {
    let packedRuns = 0;
    for (const run of this.#runs) {
      if (run.index > through) break;
      const count = Math.min(run.length, through - run.index + 1);
      this.#packed.add(run.cut(0, count));
      this.#packedThrough += count;
      if (count < run.length) this.#runs[packedRuns] = run.cut(count);
      else packedRuns += 1;
    }
    this.#runs.splice(0, packedRuns);
  }

  /** Drops the entries from `index` on, even inside a run. */
  truncateFrom(index: LogIndex): void {
    assertInvariant(index > this.#base.index, "truncation of compacted entries", {
      index,
      base: this.#base.index,
    });
    this.#packed.truncateFrom(index);
    this.#packedThrough = Math.min(this.#packedThrough, index - 1);
    while ((this.#runs.at(-1)?.lastIndex ?? 0) >= index) {
      const run = this.#runs.pop() as Run;
      if (run.index < index) this.#runs.push(run.cut(0, index - run.index));
    }
    this.#last = this.#findLast();
  }

  /** Drops the entries up to and including `through`. */
  compact(through: LogIndex): void {
    if (through <= this.#base.index) return;
    const term = this.termAt(through);
    assertInvariant(term !== undefined, "compaction beyond the log", { through, last: this.lastIndex });
    // Later entries of the same run stay.
    this.pack(through);
    this.#packed.drop(through);
    this.#base = { index: through, term };
    if (through === this.lastIndex) this.#last = this.#findLast();
  }

  /** Empties the log, which continues after a snapshot. */
  reset(base: LogPosition): void {
    this.#base = { index: base.index, term: base.term };
    this.#packed.drop(Number.POSITIVE_INFINITY);
    this.#packedThrough = base.index;
    this.#runs = [];
    this.#last = this.#findLast();
  }

  #findLast(): LogEnd {
    const run = this.#runs.at(-1);
    if (run !== undefined) return run;
    const { index, term } = this.#base;
    const through = this.#packedThrough;
    return through > index ? this.#packed.runAt(through, through) : { lastIndex: index, term, at: undefined };
  }

  /** The unpacked run that contains `index`. */
  #unpackedRunAt(index: number): Run {
    const runs = this.#runs;
    return runs[findBlock(runs.length, index, (which) => (runs[which] as Run).index)] as Run;
  }

  /** §5.4.1: by the term of the last entry, then by length. */
  isUpToDate(lastLogIndex: LogIndex, lastLogTerm: Term): boolean {
    return lastLogTerm > this.lastTerm || (lastLogTerm === this.lastTerm && lastLogIndex >= this.lastIndex);
  }

  /**
   * The highest position at or below `index` whose term is at most `term`: where two logs may still agree when one
   * has `term` at `index` and the other does not (§5.3: one probe for each conflicting term).
   */
  lastAtMost(index: LogIndex, term: Term): LogPosition {
    let at = Math.min(index, this.lastIndex) as LogIndex;
    while (at > this.#base.index) {
      const localTerm = this.termAt(at) as Term;
      if (localTerm <= term) return { index: at, term: localTerm };
      // The term changes only between runs.
      at = ((at > this.#packedThrough ? this.#unpackedRunAt(at).index : at) - 1) as LogIndex;
    }
    return this.#base;
  }
}

/** A lazy view of committed entries. It is safe because they never change, and are not compacted until applied. */
class LogRange extends RunList {
  readonly #log: RaftLog;
  readonly #from: number;
  readonly length: number;

  constructor(log: RaftLog, from: LogIndex, through: LogIndex) {
    super();
    this.#log = log;
    this.#from = from;
    this.length = through - from + 1;
  }

  runs(from = 0, to = this.length): readonly Run[] {
    return runsBetween(this.#log, this.#from + from, this.#from + to - 1);
  }
}
