// Lists on the wire: a page, and the cursor of the next one.
import type { Page, TransactionsQuery } from "@quorumbook/betting-core";
import { wireTime } from "../contract/wire-time.ts";

interface WirePage {
  readonly limit?: number;
  readonly cursor?: string;
  readonly to?: string;
}

export function pageQuery({ limit, cursor, to }: WirePage): TransactionsQuery {
  return {
    ...(to === undefined ? {} : { to: wireTime(to, "/to") }),
    ...(limit === undefined ? {} : { limit }),
    ...(cursor === undefined ? {} : { cursor: Number(cursor) }),
  };
}

export function pageAnswer<Item, Answer>(page: Page<Item>, answer: (item: Item) => Answer) {
  return {
    items: page.items.map(answer),
    nextCursor: page.nextCursor === null ? null : String(page.nextCursor),
  };
}
