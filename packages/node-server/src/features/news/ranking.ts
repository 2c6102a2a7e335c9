// A table as the news tells it, in the game of its season.
import type { Book, PointsStanding, Standing, UserId } from "@quorumbook/betting-core";
import type { BulletinRow } from "@quorumbook/server-kit";
import type { Round } from "../club/rounds.ts";
import { roundTable, rowOf, seasonTable, winnersOf } from "../club/tables.ts";
import { isWinner, pointsOfRound, pointsOfSeason, standingIn } from "../club/points-tables.ts";

const TABLE_ROWS = 10;
const WINNERS_MAX = 200;

/** The ranking of a round, or that of its season. A row's `result` is money in either game. */
export function rankingOf(book: Book, round: Round, span: "round" | "season") {
  const { season } = round;
  const money = span === "round" ? roundTable(book, round) : seasonTable(book, season);
  const points =
    book.club.points.gameOf(season) &&
    (span === "round" ? pointsOfRound(book, round) : pointsOfSeason(book, season));
  const short = (row: Standing | PointsStanding): BulletinRow => ({
    rank: row.rank ?? 0,
    userId: row.userId,
    result: rowOf(money, row.userId).result,
    ...("points" in row && { points: row.points }),
  });
  return {
    winners: () => (points?.filter(isWinner) ?? winnersOf(money)).slice(0, WINNERS_MAX).map(short),
    top: () => (points ?? money).slice(0, TABLE_ROWS).map(short),
    of(userId: UserId): BulletinRow | undefined {
      const row = points ? standingIn(points, userId) : rowOf(money, userId);
      return row.rank === null ? undefined : short(row);
    },
  };
}
