// Shared geometry of all columns. Values lie in pages, so that growing copies nothing and a snapshot costs one
// reference a page.

import type { Transferable } from "./image.ts";

/** A page has 4096 values, or 32 KiB of doubles. So it fits one snapshot chunk, and is cheap to copy. */
const ROWS = 4096;
export const PAGE_ROWS: number = ROWS;
export const PAGE_MASK: number = ROWS - 1;

/** Divides, because row numbers have 40 bits and a shift takes only 32. V8 does not fold an exported constant. */
export function pageOf(row: number): number {
  return (row / ROWS) >>> 0;
}

/** Frees the pages that lie wholly before the row `first`, from the page of the row `from` on. */
export function dropPages(columns: readonly Pick<Column, "dropPage">[], from: number, first: number): void {
  for (let page = pageOf(from); page < pageOf(first); page++)
    for (const column of columns) column.dropPage(page);
}

/** A page of a snapshot. Its whole buffer is written. */
export interface FrozenPage {
  readonly buffer: ArrayBufferLike;
}

export function bytesOf(page: FrozenPage | undefined): Uint8Array | undefined {
  return page && new Uint8Array(page.buffer);
}

/** A column that can be frozen, written out page by page and read back. */
export interface Column extends Transferable {
  /** The pages as they are now; later writes copy a page first. Undefined if a page was dropped. */
  freeze(): readonly (FrozenPage | undefined)[];
  page(page: number): FrozenPage | undefined;
  /** Puts back the first bytes of a page; the rest is 0. */
  restorePage(page: number, bytes: Uint8Array): void;
  /** Frees a page. Its rows must not be read before they are written again. */
  dropPage(page: number): void;
}
