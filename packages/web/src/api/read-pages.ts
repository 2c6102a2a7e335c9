import type { Answer, Page } from "@quorumbook/client";

export type ReadPage<Item> = (cursor: string | null) => Promise<Answer<Page<Item>>>;

/** Joins the pages of a list: all of them, or until there are `enough` items. If one page fails, the whole fails. */
export async function readPages<Item>(
  read: ReadPage<Item>,
  enough = Number.POSITIVE_INFINITY,
): Promise<Answer<Page<Item>>> {
  const first = await read(null);
  if (!first.ok) return first;
  const items = [...first.value.items];
  let { nextCursor } = first.value;
  while (nextCursor !== null && items.length < enough) {
    const answer = await read(nextCursor);
    if (!answer.ok) return answer;
    items.push(...answer.value.items);
    nextCursor = answer.value.nextCursor;
  }
  return { ...first, value: { items, nextCursor } };
}
