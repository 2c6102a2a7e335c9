// The table of a club's season, or of some of its matches.

import type { TableQuery } from "../../queries/club/club.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { groupOf, WHOLE_SEASON } from "../results/count-in-season.ts";
import type { ResultsTable } from "../results/results-table.ts";
import { addTo, ranked, type Sum, sumOf } from "./ranked.ts";
import type { Standing } from "./results.ts";

export function seasonTable(
  state: BookState,
  season: number,
  { only, without = [] }: TableQuery,
): Standing[] {
  const { results, seasons, seasonSums } = state;
  const sums = new Map<number, Sum>();
  const add = (table: ResultsTable, group: number, sign: 1 | -1): void =>
    table.each(group, "accounts", (account, change) => addTo(sumOf(sums, account), change, sign));
  if (only !== undefined) {
    for (const match of only) add(seasonSums, groupOf(season, match), 1);
  } else if (season > 1) {
    add(seasonSums, groupOf(season, WHOLE_SEASON), 1);
  } else {
    for (const day of results.days()) add(results, day, 1);
    for (let later = 2; later <= seasons.count; later++) add(seasonSums, groupOf(later, WHOLE_SEASON), -1);
  }
  for (const match of without) add(seasonSums, groupOf(season, match), -1);
  return ranked(state, sums, season);
}
