// Ascending ids, four bytes each and outside the heap.

import { countWhile } from "../numbers/count-while.ts";
import type { Image } from "./image.ts";

export const NO_IDS: Uint32Array = new Uint32Array(0);

export class IdList {
  length = 0;
  #ids = NO_IDS;
  /** An image may still read the ids. It does not see those that are appended. */
  #isShared = false;

  /** A view of the ids. It stays as it is while only higher ids are added. */
  get all(): Uint32Array {
    return this.#ids.subarray(0, this.length);
  }

  at(place: number): number {
    return this.#ids[place]!;
  }

  has(id: number): boolean {
    return this.countUpTo(id) > this.countUpTo(id - 1);
  }

  /** Returns how many ids are at most `last`. */
  countUpTo(last: number): number {
    return countWhile(this.length, (place) => this.#ids[place]! <= last);
  }

  /** Amortized O(1) for a new highest id. */
  add(id: number): void {
    const { length } = this;
    const old = this.#ids;
    if (length === old.length) (this.#ids = new Uint32Array(length + (length >>> 2) + 8)).set(old);
    const place = length === 0 || id >= old[length - 1]! ? length : this.countUpTo(id);
    if (place < length) this.#own().copyWithin(place + 1, place, length);
    this.#ids[place] = id;
    this.length++;
  }

  /** @param id one of the list */
  remove(id: number): void {
    const next = this.countUpTo(id);
    this.#own().copyWithin(next - 1, next, this.length--);
  }

  transfer(image: Image): void {
    this.length = image.value(this.length);
    if (this.length === 0) return;
    const ids = image.array(this.all);
    if (image.isLoading) this.#ids = ids;
    this.#isShared = true;
  }

  #own(): Uint32Array {
    if (this.#isShared) this.#ids = this.#ids.slice();
    this.#isShared = false;
    return this.#ids;
  }
}
