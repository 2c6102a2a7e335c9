// Rounds and tables are derived once, and each is kept until something changes that it was derived from.
import type { Book, TableQuery } from "@quorumbook/betting-core";

/** There is room for the money and the points of ten leagues' rounds. */
const VALUES_MAX = 1_024;

interface Kept {
  readonly sources: readonly unknown[];
  readonly value: unknown;
}

const shelves = new WeakMap<Book, Map<string, Kept>>();

/** Keeps a table through goals, and through the results of matches that it does not count. */
export function keptTable<Table>(
  book: Book,
  key: string,
  counter: { table(season: number, query: TableQuery): Table },
  season: number,
  query: TableQuery,
): Table {
  return keptWhile(book, key, [book.club.tableStamp(season, query)], () => counter.table(season, query));
}

/** @param key names the kind of value too, so a key always has the same type */
export function keptWhile<Value>(
  book: Book,
  key: string,
  sources: readonly unknown[],
  make: () => Value,
): Value {
  const shelf = shelves.get(book) ?? new Map<string, Kept>();
  shelves.set(book, shelf);
  const found = shelf.get(key);
  if (found?.sources.every((source, at) => source === sources[at]) === true) return found.value as Value;
  const value = make();
  if (shelf.size >= VALUES_MAX) shelf.clear();
  shelf.set(key, { sources, value });
  return value;
}
