// Reads a whole list of the book, page by page.

import type { Page } from "../features/lists/paging.ts";
import { present } from "../kernel/base/present.ts";

export function allOf<Item>(pageAt: (page: { limit: number; cursor?: number }) => Page<Item>): Item[] {
  const all: Item[] = [];
  for (let cursor: number | null | undefined; cursor !== null; ) {
    const page = pageAt({ limit: 200, ...present("cursor", cursor) });
    all.push(...page.items);
    cursor = page.nextCursor;
  }
  return all;
}
