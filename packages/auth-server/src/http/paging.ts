// Pages of lists that run from the newest id to the oldest.

const LIMIT_DEFAULT = 50;

/** Reads one row more than the limit to learn whether there is a next page. */
export async function readPage<Row extends { readonly id: string | number }, Item>(
  { limit = LIMIT_DEFAULT, cursor }: { readonly limit?: number; readonly cursor?: string },
  read: (page: { limit: number; before: number | undefined }) => Promise<readonly Row[]>,
  toItem: (row: Row) => Item,
): Promise<{ items: Item[]; nextCursor: string | null }> {
  const rows = await read({ limit: limit + 1, before: cursor === undefined ? undefined : Number(cursor) });
  const last = rows.length > limit ? rows[limit - 1] : undefined;
  return { items: rows.slice(0, limit).map(toItem), nextCursor: last === undefined ? null : String(last.id) };
}
