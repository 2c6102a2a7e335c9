// Reads a list of the book, page by page.

import type { Page } from "../features/lists/paging.ts";
import { present } from "../kernel/base/present.ts";

/** @param limit it reads no further than to this many items */
export function allOf<Item>(
  pageAt: (page: { limit: number; cursor?: number }) => Page<Item>,
  limit: number = Number.POSITIVE_INFINITY,
): Item[] {
  const all: Item[] = [];
  for (let cursor: number | null | undefined; cursor !== null && all.length < limit;) {
    const page = pageAt({ limit: Math.min(200, limit - all.length), ...present("cursor", cursor) });
    all.push(...page.items);
    cursor = page.nextCursor;
  }
  return all;
}
