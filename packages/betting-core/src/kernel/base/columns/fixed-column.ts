// Fixed-width values in copy-on-write pages. A table with random access keeps the fields of a row side by side in one
// column, so that a row costs one cache miss.

import type { Image } from "./image.ts";
import { type Column, PAGE_MASK, PAGE_ROWS, pageOf } from "./page.ts";

type Values = Uint8Array | Int32Array | Uint32Array | Float64Array;

export class FixedColumn<Page extends Values = Values> implements Column {
  readonly #pages: (Page | undefined)[] = [];
  /** Pages that a snapshot may still read. */
  readonly #shared: boolean[] = [];
  readonly #make: new (
    length: number,
  ) => Page;

  constructor(make: new (length: number) => Page) {
    this.#make = make;
  }

  /** Returns a row's value, or 0 if it was never set. */
  get(row: number): number {
    const page = this.#pages[pageOf(row)];
    return page === undefined ? 0 : (page[row & PAGE_MASK] as number);
  }

  set(row: number, value: number): void {
    this.writable(row)[row & PAGE_MASK] = value;
  }

  /** A view of one field, for rows of `fields` values each. */
  field(fields: number, place: number): Pick<FixedColumn, "get" | "set"> {
    return {
      get: (row) => this.get(row * fields + place),
      set: (row, value) => this.set(row * fields + place, value),
    };
  }

  /** The page of a row, for reading several fields at once; its place there is `row & PAGE_MASK`. */
  readable(row: number): Page {
    return this.#pages[pageOf(row)] as Page;
  }

  /** Works like `readable`, but first copies the page if a snapshot shares it. */
  writable(row: number): Page {
    const page = pageOf(row);
    if (this.#shared[page] !== false) this.#own(page);
    return this.#pages[page] as Page;
  }

  page(page: number): Page | undefined {
    return this.#pages[page];
  }

  dropPage(page: number): void {
    this.#pages[page] = undefined;
    this.#shared[page] = true;
  }

  freeze(): readonly (Page | undefined)[] {
    this.#shared.fill(true);
    return this.#pages.slice();
  }

  transfer(image: Image): void {
    image.pages(this.#pages);
    for (let page = 0; page < this.#pages.length; page++) this.#shared[page] = true;
  }

  restorePage(page: number, bytes: Uint8Array): void {
    this.#own(page);
    new Uint8Array((this.#pages[page] as Page).buffer).set(bytes);
  }

  #own(page: number): void {
    // Rows may be skipped: a list with a hole of a thousand pages would become a slow dictionary.
    while (this.#pages.length < page) {
      this.#pages.push(undefined);
      this.#shared.push(true);
    }
    const own = new this.#make(PAGE_ROWS);
    const existing = this.#pages[page];
    if (existing !== undefined) own.set(existing);
    this.#pages[page] = own;
    this.#shared[page] = false;
  }
}
