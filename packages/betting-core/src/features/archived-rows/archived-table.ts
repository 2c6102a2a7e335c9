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
import type { Image } from "../../kernel/base/columns/image.ts";
import { IntegerColumn } from "../../kernel/base/columns/integer-column.ts";
import { PackedColumn } from "../../kernel/base/columns/packed-column.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { eachOf, type Steps } from "../../kernel/base/steps.ts";
import type { FrozenRows, StoredTable, TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { EndTimes } from "./end-times.ts";

export interface ArchivedTableDeclaration<Row> extends TableDeclaration {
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
export interface LeftRows<Runs = readonly number[]> {
  readonly segment: number;
  readonly runs: Runs;
}

export class ArchivedTable<Row extends object> implements StoredTable {
  readonly declaration: ArchivedTableDeclaration<Row>;
  readonly digest = new DigestSum();
  /** The id of the newest row. */
  count = 0;
  readonly ends: EndTimes;

  readonly #hasher: Hasher;
  readonly #files: SegmentReader;
  readonly #rows = new PackedColumn<Row>();
  /** This list is replicated. The two fields after it follow from it. */
  readonly #left: LeftRows<Uint32Array>[] = [];
  /** For a row that has left, this is its place in `#left`, counted from 1. */
  readonly #leftWith = new IntegerColumn();
  /** The highest id that has left. */
  #swept = 0;
  /** The rows that `restore` gets are in `#rows` already. */
  #isReplaying = false;

  constructor(hasher: Hasher, files: SegmentReader, declaration: ArchivedTableDeclaration<Row>) {
    this.#hasher = hasher;
    this.#files = files;
    this.declaration = declaration;
    this.ends = new EndTimes(declaration.section, () => this.#endsOfRows());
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
    this.ends.set(id, this.declaration.endedAt(row));
    this.digest.add(this.#hash(id, row));
  }

  inMemory(id: number): Row | undefined {
    return id >= 1 && id <= this.count ? this.#rows.get(id) : undefined;
  }

  /** Whether the row is in a file only. */
  isArchived(id: number): boolean {
    return id >= 1 && id <= this.#swept && !this.#rows.has(id);
  }

  /** Whether no command may change the row any more. This does not unpack it. */
  isFinal(id: number, at: number): boolean {
    const endedAt = this.ends.get(id);
    return endedAt === undefined ? this.isArchived(id) : endedAt + this.declaration.finalAfterMs <= at;
  }

  /** The row from memory or from its file. @throws ArchiveError if that file is missing or forgotten */
  get(id: number): Row | undefined {
    if (!this.isArchived(id)) return this.inMemory(id);
    const { segment, runs } = this.#left[this.#leftWith.get(id) - 1]!;
    return JSON.parse(this.#files.record(this.declaration.tag, segment, placeIn(runs, id))) as Row;
  }

  /** The number of the segment that has the row, or 0 if it is in memory. */
  segmentOf(id: number): number {
    return this.isArchived(id) ? this.#left[this.#leftWith.get(id) - 1]!.segment : 0;
  }

  /** The rows in memory, in ascending order. */
  *entries(): Generator<readonly [number, Row]> {
    for (const id of this.#rows.rows()) yield [id, this.#rows.get(id) as Row];
  }

  /** The oldest rows that ended before a segment's time and are final now. It reads no row. */
  idsToLeave(before: number, now: number, countMax: number): number[] {
    return this.ends.before(Math.min(before, now - this.declaration.finalAfterMs + 1), countMax);
  }

  /** Drops the rows that a segment has taken. @param ids as `idsToLeave` gave them */
  leave(state: BookState, segment: number, ids: readonly number[]): void {
    for (const id of ids) {
      const row = this.#rows.get(id) as Row;
      this.declaration.onLeave?.(state, id, row);
      this.digest.remove(this.#hash(id, row));
      this.#rows.set(id, undefined);
      this.ends.set(id, undefined);
    }
    const left = { segment, runs: runsOf(ids) };
    this.#noteLeft(left);
    this.digest.add(this.#hash(0, left));
  }

  /** A snapshot has first the lists of what has left, under the id 0, and then the rows in memory. */
  freeze(): FrozenRows {
    const [left, rows] = [[...this.#left], this.#rows.freeze()];
    const [first = this.count + 1] = this.#rows.rows();
    return {
      count: left.length + this.count + 1 - first,
      row(place) {
        if (place <= left.length) return JSON.stringify([0, plainOf(left[place - 1]!)]);
        const id = first + place - left.length - 1;
        const row = rows(id);
        return row && JSON.stringify([id, row]);
      },
    };
  }

  restore(id: number, row: object): void {
    if (id === 0) this.#noteLeft(row as LeftRows);
    else if (!this.#isReplaying) this.#rows.set(id, row as Row);
    this.count = Math.max(this.count, id, this.#swept);
  }

  *transfer(image: Image): Steps {
    image.all(this.#rows, this.digest);
    // A subclass keeps its own indexes in `restore`, as that of a `RecordTable` does.
    if (image.isLoading && this.restore !== ArchivedTable.prototype.restore) {
      this.#isReplaying = true;
      yield* eachOf(this.entries(), ([id, row]) => this.restore(id, row));
      this.#isReplaying = false;
    }
    this.count = image.value(this.count);
    this.#swept = image.value(this.#swept);
    this.#leftWith.transfer(image);
    const segments = image.array(Float64Array.from(this.#left, ({ segment }) => segment));
    image.pages(
      this.#left,
      ({ runs }) => runs,
      (runs) => ({ segment: segments[this.#left.length]!, runs: runs as Uint32Array }),
    );
  }

  *rehash(): Steps {
    this.digest.reset();
    for (const left of this.#left) {
      this.digest.add(this.#hash(0, plainOf(left)));
      yield;
    }
    yield* eachOf(this.entries(), ([id, row]) => this.digest.add(this.#hash(id, row)));
  }

  *#endsOfRows(): Generator<readonly [number, number | undefined]> {
    for (const [id, row] of this.entries()) yield [id, this.declaration.endedAt(row)];
  }

  #noteLeft(left: LeftRows): void {
    const place = this.#left.push({ segment: left.segment, runs: Uint32Array.from(left.runs) });
    for (let at = 0; at < left.runs.length; at += 2) {
      const [first = 0, length = 0] = left.runs.slice(at, at + 2);
      for (let id = first; id < first + length; id++) this.#leftWith.set(id, place);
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

function plainOf({ segment, runs }: LeftRows<Uint32Array>): LeftRows {
  return { segment, runs: [...runs] };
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
function placeIn(runs: Uint32Array, id: number): number {
  let place = 0;
  for (let at = 0; at < runs.length && (runs[at] as number) <= id; at += 2)
    place += Math.min(runs[at + 1] as number, id - (runs[at] as number));
  return place;
}
