// Finds one page of a long list without sorting the whole of it.

import type { Counting } from "../in-steps.ts";

const IDS_PER_STEP = 1_024;

/** A row's place in a list: the value that it is sorted by, and its id, which decides between equal values. */
export type Place = readonly [value: number, id: number];

export interface PageWanted {
  readonly order: "asc" | "desc";
  readonly limit: number;
  /** The `next` of the page before. Rows that join the list meanwhile do not shift the page. */
  readonly after?: Place | undefined;
}

export interface SortedPage<Item> {
  readonly items: Item[];
  /** How many rows the whole list has. */
  readonly total: number;
  readonly next: Place | undefined;
}

/** @param valueOf returns undefined for an id that is not in the list */
export function* sortedPage<Item>(
  ids: Iterable<number>,
  { order, limit, after }: PageWanted,
  valueOf: (id: number) => number | undefined,
  itemOf: (id: number) => Item,
): Counting<SortedPage<Item>> {
  const sign = order === "asc" ? 1 : -1;
  const compare = (one: Place, other: Place): number => sign * (one[0] - other[0] || one[1] - other[1]);
  let best: Place[] = [];
  let beyond: Place | undefined;
  let [seen, total] = [0, 0];
  const trim = (): void => {
    beyond = best.sort(compare)[limit] ?? beyond;
    best = best.slice(0, limit);
  };
  for (const id of ids) {
    if (++seen % IDS_PER_STEP === 0) yield 1;
    const value = valueOf(id);
    if (value === undefined) continue;
    total++;
    const place = [value, id] as const;
    if ((after && compare(place, after) <= 0) || (beyond && compare(place, beyond) > 0)) continue;
    if (best.push(place) > 2 * limit) trim();
  }
  trim();
  return { items: best.map(([, id]) => itemOf(id)), total, next: beyond && best.at(-1) };
}
