// The tables of points. They count final results, which no new pick can change, so they are kept like those of money.
import type { Book, PointsStanding, UserId } from "@quorumbook/betting-core";
import { keptTable, keptWhile } from "./kept.ts";
import { type Round, roundsOf } from "./rounds.ts";

export function pointsOfRound(book: Book, { id, season, fixtureIds }: Round): readonly PointsStanding[] {
  return keptTable(book, `points ${id}`, book.club.points, season, { only: fixtureIds });
}

/** @param later the season's last rounds, which are left out */
export function pointsOfSeason(
  book: Book,
  season: number,
  later: readonly Round[] = [],
): readonly PointsStanding[] {
  const without = later.flatMap(({ fixtureIds }) => fixtureIds);
  const key = `points ${season} less ${later.length}`;
  const table = keptTable(book, key, book.club.points, season, { without });
  if (book.club.points.gameOf(season)?.tiesByRounds !== true) return table;
  const over = roundsOf(book, book.at, season).filter(
    ({ id, state }) => state === "over" && !later.some((round) => round.id === id),
  );
  return keptWhile(book, `${key} by rounds`, [table, over.length], () => withTiesBroken(book, table, over));
}

/** Members share a rank only if they have also won equally many of these rounds. */
function withTiesBroken(
  book: Book,
  table: readonly PointsStanding[],
  rounds: readonly Round[],
): PointsStanding[] {
  const wins = Map.groupBy(
    rounds.flatMap((round) => pointsOfRound(book, round).filter(isWinner)),
    ({ userId }) => userId,
  );
  const rows = table.map((row) => ({ ...row, roundsWon: wins.get(row.userId)?.length ?? 0 }));
  rows.sort((one, other) => other.points - one.points || other.roundsWon - one.roundsWon);
  for (const [place, row] of rows.entries()) {
    const above = rows[place - 1];
    row.rank = above?.points === row.points && above.roundsWon === row.roundsWon ? above.rank : place + 1;
  }
  return rows;
}

export function standingIn(table: readonly PointsStanding[], userId: UserId): PointsStanding {
  return table.find((row) => row.userId === userId) ?? { rank: null, userId, points: 0, picks: 0, right: 0 };
}

/** Members with equal points all win, but nobody wins without a point. */
export function isWinner({ rank, points }: PointsStanding): boolean {
  return rank === 1 && points > 0;
}
