// Pages of lists. A cursor is the last row that was returned or read. New rows come only at the newer end, so a cursor
// stays valid.

import type { SegmentReader } from "../../kernel/archive/segment-reader.ts";
import { ArchiveError } from "../../kernel/base/errors.ts";

export const NO_ITEMS: Page<never> = { items: [], nextCursor: null };

export const PAGE_LIMIT_DEFAULT = 50;
export const PAGE_LIMIT_MAX = 200;
/**
 * One page reads at most this many rows, which takes a few milliseconds. If a filter skips that many, the page ends
 * early.
 */
export const ROWS_PER_PAGE_MAX = 10_000;
/** A page also ends early after it has read this many blocks from the archive's files. */
export const BLOCKS_PER_PAGE_MAX = 256;

/**
 * Reads one page of a list, newest row first. The list ends where the archive is forgotten.
 *
 * @param newest the first row to read when there is no cursor; 0 for none
 * @param previous gives the next older row, or 0 at the end
 * @param view gives what to show of a row, or undefined to leave it out
 * @throws RangeError for a limit outside of 1 … 200 or a cursor that is no row number
 */
export function pageOf<Item>(
  files: SegmentReader,
  query: PageQuery,
  newest: number,
  previous: (row: number) => number,
  view: (row: number) => Item | undefined,
  startAfter: (cursor: number) => number,
): Page<Item> {
  const { limit, cursor } = checkedQuery(query);
  const items: Item[] = [];
  let last = 0;
  let before = 0;
  let looked = 0;
  const readsMax = files.reads + BLOCKS_PER_PAGE_MAX;
  try {
    for (let row = cursor === undefined ? newest : startAfter(cursor); row > 0; row = previous(row)) {
      if (looked++ === ROWS_PER_PAGE_MAX || (before > 0 && files.reads > readsMax))
        return { items, nextCursor: before };
      before = row;
      const item = view(row);
      if (item === undefined) continue;
      if (items.length === limit) return { items, nextCursor: last };
      items.push(item);
      last = row;
    }
  } catch (error) {
    if (!(error instanceof ArchiveError) || error.code !== "ARCHIVE_FORGOTTEN") throw error;
  }
  return { items, nextCursor: null };
}

/** @throws RangeError for a limit outside of 1 … 200 or a cursor that is no row number */
export function checkedQuery(query: PageQuery): {
  readonly limit: number;
  readonly cursor: number | undefined;
} {
  const { limit = PAGE_LIMIT_DEFAULT, cursor } = query;
  if (!Number.isInteger(limit) || limit < 1 || limit > PAGE_LIMIT_MAX) {
    throw new RangeError(`limit must be 1 to ${PAGE_LIMIT_MAX}, not ${limit}`);
  }
  if (cursor !== undefined && (!Number.isSafeInteger(cursor) || cursor < 1)) {
    throw new RangeError(`cursor must be a positive integer, not ${cursor}`);
  }
  return { limit, cursor };
}

/** A page of a list. It may be short or empty if a filter skips very many rows; follow `nextCursor`. */
export interface Page<Item> {
  readonly items: readonly Item[];
  /** Pass it as `cursor` for the next page. Null at the end. */
  readonly nextCursor: number | null;
}

/** Says which part of a list to return. */
export interface PageQuery {
  /** A page has 1 to 200 items, and 50 by default. */
  readonly limit?: number;
  /** Pass the `nextCursor` of the page before. */
  readonly cursor?: number;
}
