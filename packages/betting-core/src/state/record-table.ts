// Rows that change seldom, hashed and stored as JSON. Their fields must be made in a fixed order.

import { ObjectColumn } from "../columns/object-column.ts";
import { DigestSum } from "../digest/digest-sum.ts";
import type { Hasher } from "../digest/hasher.ts";

export class RecordTable<Row> {
  readonly records = new ObjectColumn<Row>();
  readonly digest = new DigestSum();
  /** The highest row that was put. */
  count = 0;

  readonly #hasher: Hasher;
  readonly #tag: number;

  constructor(hasher: Hasher, tag: number) {
    this.#hasher = hasher;
    this.#tag = tag;
  }

  get(row: number): Row | undefined {
    return row <= this.count ? this.records.get(row) : undefined;
  }

  put(row: number, record: Row): void {
    if (this.get(row) !== undefined) this.digest.remove(this.#hash(row));
    this.restore(row, record);
    this.digest.add(this.#hash(row));
  }

  /** Puts a row without touching the digest. */
  restore(row: number, record: Row): void {
    this.records.set(row, record);
    this.count = Math.max(this.count, row);
  }

  rehash(): void {
    this.digest.reset();
    for (let row = 1; row <= this.count; row++) {
      if (this.get(row) !== undefined) this.digest.add(this.#hash(row));
    }
  }

  #hash(row: number): Hasher {
    return this.#hasher
      .start(this.#tag)
      .word(row)
      .text(JSON.stringify(this.get(row)))
      .finish();
  }
}
