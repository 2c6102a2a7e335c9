// Counts a season's rounds in slices, when nothing is kept. In one turn, that would hold up a large club's node.
// There is work to do only after a start, a new season, an adjustment, or a member's removal.
import type { Book } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import { type SeasonQuery, seasonNumberOf } from "./asked-season.ts";
import { keptWhile } from "./kept.ts";
import { pointsOfRound } from "./points-tables.ts";
import { hasResults, type Round, roundsOf } from "./rounds.ts";
import { roundTable } from "./tables.ts";

const COUNTERS = {
  money: (book: Book, round: Round) => hasResults(book, round) && roundTable(book, round),
  points: pointsOfRound,
  /** The book keeps the round's sums. Its table is dropped, because there is no room for those of all seasons. */
  sums: (book: Book, { season, fixtureIds }: Round) => book.club.points.table(season, { only: fixtureIds }),
};

/** A handler waits for this before it reads a season's table of points, or the table of each of its rounds. */
export async function countRounds(
  book: Book,
  kind: keyof typeof COUNTERS,
  query: SeasonQuery = {},
): Promise<void> {
  const season = seasonNumberOf(book, query);
  if (book.club.seasons()[season - 1] === undefined) return;
  if (kind !== "money" && book.club.points.gameOf(season) === undefined) return;
  const ofEveryTable = book.club.tableStamp(season, { only: [] });
  await keptWhile(book, `${kind} of ${season} counted`, [ofEveryTable], async () => {
    const played = roundsOf(book, book.at, season).filter(({ state }) => state !== "coming");
    for await (const round of inSlices(played)) COUNTERS[kind](book, round);
  });
}

/** A handler waits for this before it reads who has won the seasons of points that ended after that time. */
export async function countEndedSeasons(book: Book, after = 0): Promise<void> {
  for (const { number: season, endedAt } of book.club.seasons()) {
    if (endedAt === null || endedAt <= after) continue;
    await countRounds(book, book.club.points.gameOf(season)?.tiesByRounds ? "points" : "sums", { season });
  }
}
