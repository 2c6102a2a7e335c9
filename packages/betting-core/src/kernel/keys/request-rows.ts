// A queue of request records with one lifetime, oldest first. The record of an accepted bet is in the bet's row
// instead.

import { FixedColumn } from "../base/columns/fixed-column.ts";
import { IntegerColumn } from "../base/columns/integer-column.ts";
import { type Column, PAGE_MASK, PAGE_ROWS, pageOf } from "../base/columns/page.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { TAG } from "../base/tags.ts";

/** Row numbers wrap here, so that they fit a slot of the index beside two bits of lifetime. */
export const REQUEST_ROWS = 0x4000_0000;
const ROW_MASK = REQUEST_ROWS - 1;
/** The `kind` of a row that was replaced by a newer record. */
export const DEAD = 255;

/**
 * A permanent row takes 15 to 17 bytes. One that expires takes 20 to 34, because it stores log index, time and result.
 */
export class RequestRows {
  readonly hash0 = new FixedColumn(Int32Array);
  readonly hash1 = new FixedColumn(Int32Array);
  /** This hash of the key and the command's body tells a repeat from another request with the same key. */
  readonly fingerprint = new FixedColumn(Int32Array);
  /** The answer is rebuilt from this number: a ledger row, an id, or whether anything changed. */
  readonly reference = new IntegerColumn();
  /** Type of the command. */
  readonly kind = new FixedColumn(Uint8Array);
  /** Only rows that expire have the next three columns. A permanent row finds these values in its ledger row. */
  readonly result = new FixedColumn(Uint8Array);
  readonly index = new IntegerColumn();
  readonly at = new IntegerColumn();
  /** `first` is the oldest row, and `next` is the row after the newest. */
  first = 0;
  next = 0;

  readonly expires: boolean;
  readonly #hasher: Hasher;

  constructor(hasher: Hasher, expires: boolean) {
    this.#hasher = hasher;
    this.expires = expires;
  }

  get size(): number {
    return (this.next - this.first) & ROW_MASK;
  }

  columns(): readonly Column[] {
    const common = [this.hash0, this.hash1, this.fingerprint, this.reference, this.kind];
    return this.expires ? [...common, this.result, this.index, this.at] : common;
  }

  /** Pages that hold rows, in order. */
  pages(): number[] {
    const pages: number[] = [];
    if (this.size === 0) return pages;
    const last = pageOf((this.next - 1) & ROW_MASK);
    for (let page = pageOf(this.first); page !== last; page = (page + 1) % (REQUEST_ROWS / PAGE_ROWS)) {
      pages.push(page);
    }
    pages.push(last);
    return pages;
  }

  append(
    hash0: number,
    hash1: number,
    fingerprint: number,
    kind: number,
    reference: number,
    result: number,
    index: number,
    at: number,
  ): number {
    const row = this.next;
    this.next = (row + 1) & ROW_MASK;
    this.hash0.set(row, hash0);
    this.hash1.set(row, hash1);
    this.fingerprint.set(row, fingerprint);
    this.reference.set(row, reference);
    this.kind.set(row, kind);
    if (this.expires) {
      this.result.set(row, result);
      this.index.set(row, index);
      this.at.set(row, at);
    }
    return row;
  }

  /** Frees the oldest row. */
  dropFirst(): void {
    const row = this.first;
    this.first = (row + 1) & ROW_MASK;
    if ((this.first & PAGE_MASK) === 0) for (const column of this.columns()) column.dropPage(pageOf(row));
  }

  /** Returns the row at a place of the queue. @param place 0 for the oldest row */
  rowAt(place: number): number {
    return (this.first + place) & ROW_MASK;
  }

  hashOf(row: number): Hasher {
    const { values } = this.#hasher;
    values[0] = this.hash0.get(row);
    values[1] = this.hash1.get(row);
    values[2] = this.fingerprint.get(row);
    values[3] = this.kind.get(row);
    values[4] = this.reference.get(row);
    if (!this.expires) return this.#hasher.numbers(TAG.request, 5);
    values[5] = this.result.get(row);
    values[6] = this.index.get(row);
    values[7] = this.at.get(row);
    return this.#hasher.numbers(TAG.request, 8);
  }
}
