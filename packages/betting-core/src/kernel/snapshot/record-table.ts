// Rows that are hashed and stored as JSON. Their fields must be made in a fixed order.

import type { Image } from "../base/columns/image.ts";
import { ObjectColumn } from "../base/columns/object-column.ts";
import { PackedColumn } from "../base/columns/packed-column.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachOf, eachRow, type Steps } from "../base/steps.ts";
import type { DigestParts } from "./book-digest.ts";

/** Where a table is stored. Its numbers never change after a release. An empty table adds no byte to a snapshot or digest. */
export interface TableDeclaration {
  /** Keeps its hashes apart from those of other tables: a number that `TAG` does not have. */
  readonly tag: number;
  /** The kind of its chunks in a snapshot: a number that `SECTION` does not have. */
  readonly section: number;
  readonly digestPart: keyof DigestParts;
  /** For a `RecordTable` that grows with the customers: its rows lie outside the heap, and a read makes a copy. */
  readonly isPacked?: true;
  /** For a `RecordTable` whose few rows change with every bet: they are hashed only when the digest is read. */
  readonly isBusy?: true;
}

/** The rows of a table at one moment, as JSON of `[id, row]`. Places count from 1, and one without a row gives undefined. */
export interface FrozenRows {
  readonly count: number;
  readonly row: (place: number) => string | undefined;
}

/** A table whose rows have ids. `tableList` stores it. */
export interface StoredTable {
  readonly declaration: TableDeclaration;
  readonly digest: DigestSum;
  freeze(): FrozenRows;
  /** Puts a row of a snapshot back, without touching the digest. */
  restore(id: number, row: object): void;
  /** A table that grows with the customers or the bets does this in steps. */
  rehash(): Steps | void;
  /** Saves or loads the rows and the digest. A table without it is stored as text, also in a large book. */
  readonly transfer?: ((image: Image) => Steps | void) | undefined;
  /** It has never had a row, so it gets no image. A release that lacks the table could not read one. */
  readonly isUnused?: boolean;
}

/** This table stays in memory for ever, so it suits a row for each account. `ArchivedTable` is for rows that grow with time. */
export class RecordTable<Row extends object> implements StoredTable {
  readonly declaration: TableDeclaration;
  readonly records: ObjectColumn<Row> | PackedColumn<Row>;
  /** The highest row that was put. */
  count = 0;
  /** Grows with each change, so that a cache can tell whether it is current. It is not replicated. */
  changes = 0;

  readonly #hasher: Hasher;
  readonly #digest = new DigestSum();
  /** These rows of a busy table are missing from `#digest`. */
  readonly #unhashed: Set<number> | undefined;
  /** The rows that `restore` gets are in `records` already. */
  #isReplaying = false;

  constructor(hasher: Hasher, declaration: TableDeclaration) {
    this.#hasher = hasher;
    this.declaration = declaration;
    this.records = declaration.isPacked ? new PackedColumn() : new ObjectColumn();
    this.#unhashed = declaration.isBusy && new Set();
  }

  get digest(): DigestSum {
    for (const row of this.#unhashed ?? []) this.#digest.add(this.#hash(row));
    this.#unhashed?.clear();
    return this.#digest;
  }

  get(row: number): Row | undefined {
    return row <= this.count ? this.records.get(row) : undefined;
  }

  put(row: number, record: Row): void {
    this.changes++;
    if (this.#unhashed?.has(row) === true) return this.restore(row, record);
    if (this.get(row) !== undefined) this.#digest.remove(this.#hash(row));
    this.restore(row, record);
    if (this.#unhashed === undefined) this.#digest.add(this.#hash(row));
    else this.#unhashed.add(row);
  }

  remove(row: number): void {
    if (this.get(row) === undefined) return;
    this.changes++;
    if (this.#unhashed?.delete(row) !== true) this.#digest.remove(this.#hash(row));
    this.records.set(row, undefined);
  }

  /** All rows, in ascending order. */
  *entries(): Generator<readonly [number, Row]> {
    for (let row = 1; row <= this.count; row++) {
      const record = this.records.get(row);
      if (record !== undefined) yield [row, record];
    }
  }

  freeze(): FrozenRows {
    const rows = this.records.freeze();
    return {
      count: this.count,
      row(id) {
        const record = rows(id);
        return record === undefined ? undefined : JSON.stringify([id, record]);
      },
    };
  }

  /** Puts a row without touching the digest. */
  restore(row: number, record: Row): void {
    if (!this.#isReplaying) this.records.set(row, record);
    this.count = Math.max(this.count, row);
  }

  get transfer(): StoredTable["transfer"] {
    const { records } = this;
    return records instanceof PackedColumn ? (image) => this.#transfer(image, records) : undefined;
  }

  get isUnused(): boolean {
    return this.count === 0;
  }

  *#transfer(image: Image, records: PackedColumn<Row>): Steps {
    image.all(records, this.digest);
    // A subclass keeps its own indexes in `restore`. It sees each row arrive, because `get` hides those above `count`.
    if (image.isLoading && this.restore !== RecordTable.prototype.restore) {
      this.#isReplaying = true;
      yield* eachOf(records.rows(), (row) => this.restore(row, records.get(row)!));
      this.#isReplaying = false;
    }
    this.count = image.value(this.count);
  }

  *rehash(): Steps {
    this.#digest.reset();
    this.#unhashed?.clear();
    yield* eachRow(1, this.count, (row) => {
      if (this.get(row) !== undefined) this.#digest.add(this.#hash(row));
    });
  }

  #hash(row: number): Hasher {
    return this.#hasher
      .start(this.declaration.tag)
      .word(row)
      .text(JSON.stringify(this.get(row)))
      .finish();
  }
}
