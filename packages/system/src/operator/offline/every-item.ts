import type { Page } from "@quorumbook/betting-core";

/** Reads all pages of one of the book's lists, newest first. */
export function* everyItem<Item>(
  page: (query: { readonly limit: number; readonly cursor?: number }) => Page<Item>,
  limit = 200,
): Generator<Item, void, undefined> {
  let cursor: number | null = null;
  do {
    const { items, nextCursor }: Page<Item> = page(cursor === null ? { limit } : { limit, cursor });
    yield* items;
    cursor = nextCursor;
  } while (cursor !== null);
}
