// A table that grows with time, and whose old rows leave memory with the archive.
//
// Rows are numbered from 1 in the order in which they are added, and are hashed and stored as JSON. A row may change
// until it has ended and is final. The next segment then takes it, and memory keeps only that segment's number. A row
// that stays open, such as a bet on a whole season, holds back no other.
//
// `apply` must read no file, so it uses `inMemory`. An archived row is final, which is all that a command needs to know
// of it. Queries use `get`.

import type { BookState } from "../../all-features/book-state.ts";
import type { SegmentReader } from "../../kernel/archive/segment-reader.ts";
import { IntegerColumn } from "../../kernel/base/columns/integer-column.ts";
import { PackedColumn } from "../../kernel/base/columns/packed-column.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { FrozenRows, StoredTable, TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export interface ArchivedTableDeclaration<Row> extends TableDeclaration {
  /** The log time at which the row was added. */
  createdAt(row: Row): number;
  /** The log time of its last change, or undefined while it is open. */
  endedAt(row: Row): number | undefined;
  /** Once this much time has passed since a row ended, no command may change it. */
  readonly finalAfterMs: number;
  /** Feeds a row to the hasher, where that is faster than hashing its JSON. */
  hash?(hasher: Hasher, row: Row): void;
  /** Removes a row that leaves memory from the indexes of its feature. */
  onLeave?(state: BookState, id: number, row: Row): void;
}

/** The rows that left with one segment, as pairs of a first id and a length. */
export interface LeftRows {
  readonly segment: number;
  readonly runs: readonly number[];
}

export class ArchivedTable<Row extends object> implements StoredTable {
  readonly declaration: ArchivedTableDeclaration<Row>;
  readonly digest = new DigestSum();
  /** The id of the newest row. */
  count = 0;

  readonly #hasher: Hasher;
  readonly #files: SegmentReader;
  readonly #rows = new PackedColumn<Row>();
  /** This list is replicated. The three fields after it follow from it. */
  readonly #left: LeftRows[] = [];
  /** For a row that has left, this is its place in `#left`, counted from 1. */
  readonly #leftWith = new IntegerColumn();
  /** The highest id that has left. */
  #swept = 0;
  /** The ids below `#swept` that are still in memory, in ascending order. */
  readonly #behind = new Set<number>();

  constructor(hasher: Hasher, files: SegmentReader, declaration: ArchivedTableDeclaration<Row>) {
    this.#hasher = hasher;
    this.#files = files;
    this.declaration = declaration;
  }

  /** @returns the id of the new row */
  add(row: Row): number {
    this.put(this.count + 1, row);
    return this.count;
  }

  /** Replaces a row in memory, or adds the next one. Its fields must be made in a fixed order. */
  put(id: number, row: Row): void {
    const old = this.inMemory(id);
    invariant(old !== undefined || id === this.count + 1, "a row that has left memory cannot change");
    if (old === undefined) this.count = id;
    else this.digest.remove(this.#hash(id, old));
    this.#rows.set(id, row);
    this.digest.add(this.#hash(id, row));
  }

  inMemory(id: number): Row | undefined {
    return id >= 1 && id <= this.count ? this.#rows.get(id) : undefined;
  }

  /** Whether the row is in a file only. */
  isArchived(id: number): boolean {
    return id >= 1 && id <= this.#swept && !this.#behind.has(id);
  }

  /** The row from memory or from its file. @throws ArchiveError if that file is missing or forgotten */
  get(id: number): Row | undefined {
    if (!this.isArchived(id)) return this.inMemory(id);
    const { segment, runs } = this.#left[this.#leftWith.get(id) - 1] as LeftRows;
    return JSON.parse(this.#files.record(this.declaration.tag, segment, placeIn(runs, id))) as Row;
  }

  /** The number of the segment that has the row, or 0 if it is in memory. */
  segmentOf(id: number): number {
    return this.isArchived(id) ? (this.#left[this.#leftWith.get(id) - 1] as LeftRows).segment : 0;
  }

  /** The rows in memory, in ascending order. */
  *entries(): Generator<readonly [number, Row]> {
    for (const id of this.#behind) yield [id, this.#rows.get(id) as Row];
    for (let id = this.#swept + 1; id <= this.count; id++) yield [id, this.#rows.get(id) as Row];
  }

  /** The oldest rows that ended before a segment's time and are final now. It visits only rows that are old enough for both. */
  idsToLeave(before: number, now: number, countMax: number): number[] {
    const { declaration } = this;
    const ids: number[] = [];
    const tooYoung = Math.min(before, now - declaration.finalAfterMs + 1);
    for (const [id, row] of this.entries()) {
      if (ids.length === countMax || declaration.createdAt(row) >= tooYoung) break;
      const endedAt = declaration.endedAt(row) ?? before;
      if (endedAt < before && endedAt + declaration.finalAfterMs <= now) ids.push(id);
    }
    return ids;
  }

  /** Drops the rows that a segment has taken. @param ids as `idsToLeave` gave them */
  leave(state: BookState, segment: number, ids: readonly number[]): void {
    for (const id of ids) {
      const row = this.#rows.get(id) as Row;
      this.declaration.onLeave?.(state, id, row);
      this.digest.remove(this.#hash(id, row));
      this.#rows.set(id, undefined);
    }
    const left = { segment, runs: runsOf(ids) };
    this.#noteLeft(left);
    this.digest.add(this.#hash(0, left));
  }

  /** A snapshot has first the lists of what has left, under the id 0, and then the rows in memory. */
  freeze(): FrozenRows {
    const [left, behind, swept, rows] = [
      [...this.#left],
      [...this.#behind],
      this.#swept,
      this.#rows.freeze(),
    ];
    return {
      count: left.length + behind.length + this.count - swept,
      row(place) {
        if (place <= left.length) return JSON.stringify([0, left[place - 1]]);
        const id = behind[place - left.length - 1] ?? swept + place - left.length - behind.length;
        return JSON.stringify([id, rows(id)]);
      },
    };
  }

  restore(id: number, row: object): void {
    if (id === 0) this.#noteLeft(row as LeftRows);
    else this.#rows.set(id, row as Row);
    this.count = Math.max(this.count, id, this.#swept);
  }

  rehash(): void {
    this.digest.reset();
    for (const left of this.#left) this.digest.add(this.#hash(0, left));
    for (const [id, row] of this.entries())
      this.digest.add(this.#hash(row === undefined ? 0 : id, row ?? {}));
  }

  #noteLeft(left: LeftRows): void {
    const place = this.#left.push(left);
    for (let at = 0; at < left.runs.length; at += 2) {
      const [first = 0, length = 0] = left.runs.slice(at, at + 2);
      for (let id = this.#swept + 1; id < first; id++) this.#behind.add(id);
      for (let id = first; id < first + length; id++) {
        this.#leftWith.set(id, place);
        if (id < this.#swept) this.#behind.delete(id);
      }
      this.#swept = Math.max(this.#swept, first + length - 1);
    }
  }

  #hash(id: number, row: object): Hasher {
    const { declaration } = this;
    const hasher = this.#hasher.start(declaration.tag).integer(id);
    if (id === 0 || declaration.hash === undefined) hasher.text(JSON.stringify(row));
    else declaration.hash(hasher, row as Row);
    return hasher.finish();
  }
}

function runsOf(ids: readonly number[]): number[] {
  const runs: number[] = [];
  for (const [place, id] of ids.entries()) {
    if (ids[place - 1] === id - 1) runs.push((runs.pop() as number) + 1);
    else runs.push(id, 1);
  }
  return runs;
}

/** How many ids of the runs come before this one. */
function placeIn(runs: readonly number[], id: number): number {
  let place = 0;
  for (let at = 0; at < runs.length && (runs[at] as number) <= id; at += 2)
    place += Math.min(runs[at + 1] as number, id - (runs[at] as number));
  return place;
}
