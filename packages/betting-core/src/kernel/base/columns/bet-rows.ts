// The memory of the bets' rows. Rows are only appended, so a snapshot shares the pages.

import type { Image } from "./image.ts";
import { PAGE_MASK, PAGE_ROWS, pageOf } from "./page.ts";

export const BET_WORDS = 16;
/** A snapshot carries a page in so many parts, because a whole one does not fit a chunk. */
const PARTS = BET_WORDS;
const WORD_BYTES = 4;

/** A page has 256 KiB. With pages of 16 KiB, their objects cost another byte a bet. */
export class BetRows {
  readonly #pages: (Int32Array | undefined)[] = [];

  /** The page of a bet that was written. */
  pageWith(bet: number): Int32Array {
    return this.#pages[pageOf(bet)] as Int32Array;
  }

  /** The page for a new bet, or for one that is being restored. */
  pageFor(bet: number): Int32Array {
    return this.#pages[pageOf(bet)] ?? this.#begin(pageOf(bet));
  }

  dropPage(page: number): void {
    this.#pages[page] = undefined;
  }

  /** The rows up to `last`, in parts of `PAGE_ROWS` words. */
  freeze(last: number): (part: number) => Uint8Array | undefined {
    const pages = this.#pages.slice();
    return (part) => {
      const page = pages[Math.floor(part / PARTS)];
      const words = Math.min(PAGE_ROWS, (last + 1) * BET_WORDS - part * PAGE_ROWS);
      return page && new Uint8Array(page.buffer, startOf(part), words * WORD_BYTES);
    };
  }

  transfer(image: Image): void {
    const pages = this.#pages;
    image.pages(pages);
    // New rows go into the last page, so it cannot be shared.
    if (pages.length > 0) pages.push(pages.pop()?.slice());
  }

  restorePart(part: number, bytes: Uint8Array): void {
    const { buffer } = this.pageFor((part * PAGE_ROWS) / BET_WORDS);
    new Uint8Array(buffer, startOf(part), PAGE_ROWS * WORD_BYTES).set(bytes);
  }

  #begin(page: number): Int32Array {
    // Rows may be skipped: a list with a hole of a thousand pages would become a slow dictionary.
    while (this.#pages.length < page) this.#pages.push(undefined);
    return (this.#pages[page] = new Int32Array(PAGE_ROWS * BET_WORDS));
  }
}

/** Where a bet's row begins in its page. */
export function placeInPage(bet: number): number {
  return (bet & PAGE_MASK) * BET_WORDS;
}

function startOf(part: number): number {
  return (part % PARTS) * PAGE_ROWS * WORD_BYTES;
}
