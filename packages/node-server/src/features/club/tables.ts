// The tables of rounds and seasons, their winners, and who rose or fell.
import type { Book, Standing, TableQuery, UserId } from "@quorumbook/betting-core";
import { keptTable } from "./kept.ts";
import type { Round } from "./rounds.ts";

/** Where a member stood in the season's table after a round. */
export interface Movement {
  readonly seasonRank: number | null;
  /** The member rose by this many ranks in that round. It is null if they had no rank before. */
  readonly moved: number | null;
}

const NO_RESULTS = { rank: null, result: 0, staked: 0, bets: 0 };
const indexes = new WeakMap<readonly Standing[], ReadonlyMap<string, Standing>>();

export function roundTable(book: Book, { id, season, fixtureIds }: Round): readonly Standing[] {
  return tableOf(book, id, season, { only: fixtureIds });
}

export function seasonTable(book: Book, season: number): readonly Standing[] {
  return tableOf(book, String(season), season, {});
}

/** Members with equal results all win. */
export function winnersOf(table: readonly Standing[]): readonly Standing[] {
  const end = table.findIndex(({ rank }) => rank !== 1);
  return end < 0 ? table : table.slice(0, end);
}

/** A member without a decided bet gets a row without a rank. */
export function rowOf(table: readonly Standing[], userId: UserId): Standing {
  const index = indexes.get(table) ?? new Map(table.map((row) => [row.userId, row]));
  indexes.set(table, index);
  return index.get(userId) ?? { userId, ...NO_RESULTS };
}

/**
 * Compares the season's table before a round with the one after it.
 *
 * @param rounds all rounds of the season
 * @param untilNow whether to compare with today's table, which also has the results of later rounds
 */
export function movementIn(
  book: Book,
  rounds: readonly Round[],
  round: Round,
  untilNow = false,
): (userId: UserId) => Movement {
  const place = rounds.indexOf(round);
  const upTo = (end: number): readonly Standing[] =>
    tableOf(book, `${round.season} before ${end}`, round.season, {
      without: rounds.slice(end).flatMap(({ fixtureIds }) => fixtureIds),
    });
  const [before, after] = [upTo(place), untilNow ? seasonTable(book, round.season) : upTo(place + 1)];
  return (userId) => {
    const [was, is] = [rowOf(before, userId).rank, rowOf(after, userId).rank];
    return { seasonRank: is, moved: was === null || is === null ? null : was - is };
  };
}

function tableOf(book: Book, key: string, season: number, query: TableQuery): readonly Standing[] {
  return keptTable(book, `table ${key}`, book.club, season, query);
}
