// Sums for indexes, of which a book may hold thousands of short lists and a few very long ones.

import type { Image } from "./image.ts";

const PAGE_BITS = 14;
const PAGE = 1 << PAGE_BITS;
const IN_PAGE = PAGE - 1;
const NO_PAGE = new Int32Array(0);
const NONE_SHARED = new Uint8Array(0);

/** A sum takes four bytes, until one of its page needs eight. A page of zeros takes none. */
export class SumColumn {
  readonly #pages: (Int32Array | Float64Array)[] = [NO_PAGE];
  /** An image may still read the pages that have a 1 here. */
  #shared = NONE_SHARED;

  get(place: number): number {
    const page = this.#pageOf(place);
    return (place & IN_PAGE) < page.length ? page[place & IN_PAGE]! : 0;
  }

  add(place: number, change: number): void {
    if (change === 0) return;
    const at = place & IN_PAGE;
    if (place >>> PAGE_BITS < this.#shared.length) this.#own(place >>> PAGE_BITS);
    let page = this.#pageOf(place);
    const sum = at < page.length ? page[at]! + change : change;
    const isWide = (sum | 0) !== sum;
    if (at >= page.length || (isWide && page instanceof Int32Array)) page = this.#enlarge(place, isWide);
    page[at] = sum;
  }

  transfer(image: Image): void {
    image.pages(this.#pages);
    this.#shared = new Uint8Array(this.#pages.length).fill(1);
  }

  #own(page: number): void {
    if (this.#shared[page] === 0) return;
    this.#pages[page] = this.#pages[page]!.slice();
    this.#shared[page] = 0;
  }

  #pageOf(place: number): Int32Array | Float64Array {
    return place >>> PAGE_BITS < this.#pages.length ? this.#pages[place >>> PAGE_BITS]! : NO_PAGE;
  }

  /** Only the first page grows by steps. */
  #enlarge(place: number, isWide: boolean): Int32Array | Float64Array {
    const old = this.#pageOf(place);
    const length = Math.min(PAGE, Math.max(old.length, 2 * place, 16));
    const page = isWide || old instanceof Float64Array ? new Float64Array(length) : new Int32Array(length);
    page.set(old);
    while (this.#pages.length <= place >>> PAGE_BITS) this.#pages.push(NO_PAGE);
    return (this.#pages[place >>> PAGE_BITS] = page);
  }
}
