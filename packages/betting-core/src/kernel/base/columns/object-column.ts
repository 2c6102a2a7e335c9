// Rows of immutable values (strings, records) in copy-on-write pages.

import { PAGE_MASK, pageOf } from "./page.ts";

/** A value is replaced, never changed in place, so that a frozen page stays what it was. */
export class ObjectColumn<Value> {
  #pages: (Value | undefined)[][] = [];
  #shared: boolean[] = [];

  get(row: number): Value | undefined {
    return this.#pages[pageOf(row)]?.[row & PAGE_MASK];
  }

  set(row: number, value: Value | undefined): void {
    const page = pageOf(row);
    if (this.#shared[page] !== false) {
      this.#pages[page] = this.#pages[page]?.slice() ?? [];
      this.#shared[page] = false;
    }
    const values = this.#pages[page] as (Value | undefined)[];
    // A list with a wide gap would become a slow dictionary.
    while (values.length < (row & PAGE_MASK)) values.push(undefined);
    values[row & PAGE_MASK] = value;
  }

  dropPage(page: number): void {
    this.#pages[page] = [];
  }

  dropPageIfEmpty(page: number): void {
    if (this.#pages[page]?.every((value) => value === undefined) === true) this.dropPage(page);
  }

  /** Reads the rows as they are now, whatever is written later. */
  freeze(): (row: number) => Value | undefined {
    this.#shared.fill(true);
    const pages = this.#pages.slice();
    return (row) => pages[pageOf(row)]?.[row & PAGE_MASK];
  }
}
