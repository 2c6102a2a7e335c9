// Counts the tables of all rounds in slices, when none is kept. In one turn, that would hold up a large club's node.
import type { Book } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import { keptWhile } from "./kept.ts";
import { pointsOfRound } from "./points-tables.ts";
import { hasResults, roundsOf } from "./rounds.ts";
import { roundTable } from "./tables.ts";

const TABLES = { money: roundTable, points: pointsOfRound };

/**
 * A handler waits for this before it reads a season's table of points, or the table of every round. It has work to do
 * only after a start, a new season, an adjustment, or a member's removal.
 */
export async function countRounds(book: Book, kind: keyof typeof TABLES): Promise<void> {
  for (const { number: season } of book.club.seasons()) {
    if (kind === "points" && book.club.points.gameOf(season) === undefined) continue;
    const ofEveryTable = book.club.tableStamp(season, { only: [] });
    await keptWhile(book, `${kind} of ${season} counted`, [ofEveryTable], async () => {
      const played = roundsOf(book, book.at, season).filter(
        (round) => round.state !== "coming" && (kind === "points" || hasResults(book, round)),
      );
      for await (const round of inSlices(played)) TABLES[kind](book, round);
    });
  }
}
