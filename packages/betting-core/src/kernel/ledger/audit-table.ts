// What admins and the system did: append only.

import type { SegmentReader } from "../archive/segment-reader.ts";
import type { Image } from "../base/columns/image.ts";
import { PackedColumn } from "../base/columns/packed-column.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import type { AuditFacts, AuditRow } from "../views.ts";
import { TAG } from "../base/tags.ts";

export class AuditTable<Row extends AuditRow = AuditRow> {
  readonly records = new PackedColumn<Row>();
  readonly digest = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** Rows up to this one are in files. */
  floor = 0;

  readonly #hasher: Hasher;
  readonly #files: SegmentReader;

  constructor(hasher: Hasher, files: SegmentReader) {
    this.#hasher = hasher;
    this.#files = files;
  }

  /** @param row 1 … count */
  get(row: number): Row {
    return row > this.floor ? (this.records.get(row) as Row) : (this.#files.audit(row) as Row);
  }

  append(record: Row): void {
    this.restore(record);
    this.digest.add(this.#hash(this.count));
  }

  restore(record: Row): void {
    this.records.set(++this.count, record);
  }

  dropUpTo(last: number): void {
    for (let row = this.floor + 1; row <= last; row++) {
      this.digest.remove(this.#hash(row));
      this.records.set(row, undefined);
    }
    this.floor = last;
  }

  transfer(image: Image): void {
    this.count = image.value(this.count);
    image.all(this.records, this.digest);
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* eachRow(this.floor + 1, this.count, (row) => this.digest.add(this.#hash(row)));
  }

  #hash(row: number): Hasher {
    const record = this.records.get(row) as Row;
    const hasher = this.#hasher
      .start(TAG.audit)
      .word(row)
      .integer(record.index)
      .integer(record.at)
      .text(record.actor)
      .text(record.action)
      .integer(record.gameId ?? 0)
      .text(record.userId ?? "")
      .text(record.reason ?? "")
      .text(factsText(record.before))
      .text(factsText(record.after));
    if (record.fixtureId !== undefined) hasher.word(record.fixtureId);
    return hasher.finish();
  }
}

/** Facts are made with their fields in a fixed order, so their text is canonical. */
export function factsText(facts: AuditFacts | undefined): string {
  return facts === undefined ? "" : JSON.stringify(facts);
}
