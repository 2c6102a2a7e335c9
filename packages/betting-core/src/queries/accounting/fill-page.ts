// A page of a list that may have to read many rows for one item.

import type { BookState } from "../../all-features/book-state.ts";
import { ArchiveError } from "../../kernel/base/errors.ts";
import { type Counting, inSteps } from "../in-steps.ts";

const ROWS_PER_PAGE_MAX = 20_000;

/** Reads on until it has `limit` items, or has read enough. A missing file ends a page that has items, so that none is lost. */
export function* fillPage<Item>(
  state: BookState,
  limit: number,
  hasMore: () => boolean,
  readNext: () => Item | undefined,
): Counting<Item[]> {
  const items: Item[] = [];
  let rowsLeft = ROWS_PER_PAGE_MAX;
  const left = (): number => (items.length < limit && hasMore() ? rowsLeft : 0);
  try {
    // Its progress stays at 1, so no caller drops it.
    yield* inSteps(state, Number.POSITIVE_INFINITY, left, () => {
      const item = readNext();
      if (item !== undefined) items.push(item);
      rowsLeft--;
    });
  } catch (error) {
    if (!(error instanceof ArchiveError) || items.length === 0) throw error;
  }
  return items;
}
