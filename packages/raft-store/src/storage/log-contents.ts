import { RaftError } from "../errors.ts";
import type { HardState, LogPart, LogPosition } from "../core/entry.ts";
import { PackedEntries } from "../core/packed-entries.ts";
import type { Run } from "../core/run.ts";
import { EntryRuns, runsOf } from "../core/run-list.ts";
import { logIndex, type LogIndex, type Term, term } from "../units.ts";
import type { LogWrite, RecoveredLog } from "./log-storage.ts";
import { TermHistory } from "./term-history.ts";

/** The log that results from a sequence of writes, in memory. Recovery replays records into it. */
export class LogContents {
  hardState: HardState = { currentTerm: term(0), votedFor: null };
  base: LogPosition;
  #entries = new PackedEntries();
  #terms: TermHistory;

  constructor(base: LogPosition) {
    this.base = base;
    this.#terms = new TermHistory(base);
  }

  get last(): LogPosition {
    return this.#terms.last;
  }

  /** In which term each index was written. */
  get terms(): TermHistory {
    return this.#terms;
  }

  /** The size of the entries for byte limits. */
  get bytes(): number {
    return this.#entries.bytesOf(this.base.index + 1, this.last.index);
  }

  recovered(): RecoveredLog {
    return { hardState: this.hardState, base: this.base, entries: this.#entries };
  }

  /** @throws RaftError `RAFT_STORAGE_CORRUPT` if an entry does not follow the one before it */
  apply(write: LogWrite): void {
    if (write.hardState !== undefined) this.hardState = write.hardState;
    if (write.reset !== undefined) this.endAt(write.reset, false);
    if (write.truncateFrom !== undefined) {
      const after = logIndex(write.truncateFrom - 1);
      this.endAt({ index: after, term: this.termAt(after) }, true);
    }
    for (const run of runsOf(write.entries)) this.push(run);
  }

  /** Ends the log at `position`; with `keep`, the entries up to it stay if they are here. */
  endAt(position: LogPosition, keep: boolean): void {
    const count = position.index - this.base.index;
    const here = count >= 0 && count <= this.#entries.length;
    if (keep && here && this.termAt(position.index) === position.term) {
      const next = logIndex(position.index + 1);
      this.#entries.truncateFrom(next);
      this.#terms.truncateFrom(next);
    } else {
      this.#entries = new PackedEntries();
      this.#terms = new TermHistory(position);
      this.base = position;
    }
  }

  push(run: Run): void {
    const { last } = this;
    if (run.index !== last.index + 1 || run.term < last.term) {
      throw new RaftError(
        "RAFT_STORAGE_CORRUPT",
        `entry ${run.index} of term ${run.term} cannot follow entry ${last.index} of term ${last.term}`,
      );
    }
    this.#entries.add(run);
    this.#terms.push(run);
  }

  from(index: LogIndex): EntryRuns {
    return this.#entries.slice(index - this.base.index - 1);
  }

  /** The entries after `after`, limited to `bytesMax` but at least one; undefined if there are none. */
  part(after: LogIndex, bytesMax: number): LogPart | undefined {
    const last = this.last.index;
    if (after < this.base.index || after >= last) return undefined;
    const found: Run[] = [];
    let bytes = 0;
    for (let index = after + 1; index <= last && bytes < bytesMax;) {
      const run = this.#entries.runAt(index, last);
      const fitting = run.cut(0, Math.max(1, run.countWithin(bytesMax - bytes)));
      found.push(fitting);
      bytes += fitting.bytes;
      index += fitting.length;
    }
    return { after: { index: after, term: this.termAt(after) }, entries: new EntryRuns(found) };
  }

  termAt(index: LogIndex): Term {
    if (index === this.base.index) return this.base.term;
    if (index < this.base.index || index > this.last.index) {
      throw new RaftError(
        "RAFT_STORAGE_CORRUPT",
        `the log ${this.base.index}–${this.last.index} has no entry ${index}`,
      );
    }
    return this.#entries.termAt(index);
  }

  /** Drops the entries up to `through`, or all if the log is shorter. */
  compact(through: LogIndex): void {
    const count = Math.min(through - this.base.index, this.#entries.length);
    if (count <= 0) return;
    const index = logIndex(this.base.index + count);
    this.base = { index, term: this.#entries.termAt(index) };
    this.#entries.drop(index);
  }
}
