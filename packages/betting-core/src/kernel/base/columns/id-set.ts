// A set of row numbers, a bit each. A `Set` of millions stops the book for most of a second whenever it grows.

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
}
