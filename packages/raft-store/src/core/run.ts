import type { LogIndex, Term, UnixMillis } from "../units.ts";
import { type Entry, ENTRY_OVERHEAD_BYTES, type EntryType } from "./entry.ts";

/** What the entries of a run share, and the numbers of the first. */
export type RunHead = Omit<Entry, "data">;

/**
 * Entries that follow one another and are written as one: commands that a leader took from one proposer at once, numbered
 * without a gap, or a single entry of another type. To Raft they are entries like others: each has an index of its own, and a
 * run may be cut anywhere.
 */
export class Run implements RunHead {
  readonly index: LogIndex;
  readonly term: Term;
  readonly at: UnixMillis;
  readonly type: EntryType;
  readonly session: number;
  readonly seq: number;
  /** The data of all, one behind the other, and perhaps of others around them. */
  readonly data: Uint8Array;
  /** Where the data of each begin, and behind them where those of the last end. */
  readonly bounds: readonly number[];

  constructor(head: RunHead, data: Uint8Array, bounds: readonly number[]) {
    this.index = head.index;
    this.term = head.term;
    this.at = head.at;
    this.type = head.type;
    this.session = head.session;
    this.seq = head.seq;
    this.data = data;
    this.bounds = bounds;
  }

  static of(entry: Entry): Run {
    return new Run(entry, entry.data, [0, entry.data.length]);
  }

  /** @param data of each entry, at least one */
  static joining(head: RunHead, data: readonly Uint8Array[]): Run {
    const bounds = [0];
    let end = 0;
    for (const each of data) bounds.push((end += each.length));
    if (data.length === 1) return new Run(head, data[0] as Uint8Array, bounds);
    const joined = new Uint8Array(end);
    for (const [place, each] of data.entries()) joined.set(each, bounds[place]);
    return new Run(head, joined, bounds);
  }

  /** How many entries it has: at least one. */
  get length(): number {
    return this.bounds.length - 1;
  }

  get lastIndex(): LogIndex {
    return (this.index + this.bounds.length - 2) as LogIndex;
  }

  /** What its entries count for toward a bound in bytes. */
  get bytes(): number {
    return this.bytesOf(0, this.length);
  }

  /** The same of those from `from` up to before `to`, by their places. */
  bytesOf(from: number, to: number): number {
    return this.#bound(to) - this.#bound(from) + (to - from) * ENTRY_OVERHEAD_BYTES;
  }

  /** How many of its first entries such a bound leaves room for. */
  countWithin(bytesMax: number): number {
    if (this.bytes <= bytesMax) return this.length;
    let count = 0;
    while (this.bytesOf(0, count + 1) <= bytesMax) count += 1;
    return count;
  }

  /** The data of all its entries, one behind the other. */
  get allData(): Uint8Array {
    return this.#view(0, this.length);
  }

  /** The data of the entry at a place. */
  dataAt(place: number): Uint8Array {
    return this.#view(place, place + 1);
  }

  /** The entry at a place, without its data. */
  headAt(place: number): RunHead {
    const { term, at, type, session } = this;
    return { index: (this.index + place) as LogIndex, term, at, type, session, seq: this.seq + place };
  }

  entryAt(place: number): Entry {
    const { term, at, type, session } = this;
    const index = (this.index + place) as LogIndex;
    return { index, term, at, type, session, seq: this.seq + place, data: this.dataAt(place) };
  }

  /** Its entries from `from` up to before `to`, by their places: at least one. */
  cut(from: number, to = this.length): Run {
    if (from === 0 && to === this.length) return this;
    return new Run(this.headAt(from), this.data, this.bounds.slice(from, to + 1));
  }

  #bound(place: number): number {
    return this.bounds[place] as number;
  }

  #view(from: number, to: number): Uint8Array {
    const start = this.#bound(from);
    // A plain view: a Buffer's costs three times as much, and there is one for each command.
    return new Uint8Array(this.data.buffer, this.data.byteOffset + start, this.#bound(to) - start);
  }
}
