// The tables of points. They count final results, which no new pick can change, so they are kept like those of money.
import type { Book, PointsStanding, UserId } from "@quorumbook/betting-core";
import { keptTable } from "../club/kept.ts";
import type { Round } from "../club/rounds.ts";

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
  return keptTable(book, `points ${season} less ${later.length}`, book.club.points, season, { without });
}

export function standingIn(table: readonly PointsStanding[], userId: UserId): PointsStanding {
  return table.find((row) => row.userId === userId) ?? { rank: null, userId, points: 0, picks: 0, right: 0 };
}

/** Members with equal points all win, but nobody wins without a point. */
export function isWinner({ rank, points }: PointsStanding): boolean {
  return rank === 1 && points > 0;
}
