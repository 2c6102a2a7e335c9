// A set of row numbers, a bit each. A `Set` of millions stops the book for most of a second whenever it grows.

import type { Image } from "./image.ts";
import { onesIn } from "./marks.ts";
import { SumColumn } from "./sum-column.ts";

export class IdSet {
  size = 0;
  readonly #words = new SumColumn();

  has(id: number): boolean {
    return (this.#words.get(id >>> 5) & (1 << id)) !== 0;
  }

  add(id: number): void {
    if (this.has(id)) return;
    this.#words.add(id >>> 5, 1 << id);
    this.size++;
  }

  /** Counts the members below `end`, in O(end / 32). */
  countBelow(end: number): number {
    let count = onesIn(this.#words.get(end >>> 5) & ~(-1 << end));
    for (let word = 0; word < end >>> 5 && count < this.size; word++) count += onesIn(this.#words.get(word));
    return count;
  }

  transfer(image: Image): void {
    this.size = image.value(this.size);
    if (this.size > 0) this.#words.transfer(image);
  }
}
