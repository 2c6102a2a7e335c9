// The accounts that one settlement has credited early, each with its summary row. Paying a final's multiples credits
// millions, and on the heap they would stop the book for seconds.

import { KeyedRows } from "../base/columns/keyed-rows.ts";

const ROW = 1;

export class SummaryRows {
  readonly #rows = new KeyedRows(2);

  has(account: number): boolean {
    return this.#rows.find(account) >= 0;
  }

  get(account: number): number | undefined {
    const place = this.#rows.find(account);
    return place < 0 ? undefined : this.#rows.get(place, ROW);
  }

  set(account: number, row: number): void {
    const place = this.#rows.find(account);
    this.#rows.set(place < 0 ? this.#rows.append(account) : place, ROW, row);
  }
}
