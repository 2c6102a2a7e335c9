// What the present season would lose, and who would win it, if the next one started now.
import type { Book } from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { isWinner, pointsOfSeason } from "./points-tables.ts";
import { WINNERS_MAX } from "./answers.ts";
import { VOIDS_MAX } from "./new-season.ts";
import type { SeasonEnd } from "./schemas.ts";
import { seasonTurnsOf } from "./season-turn.ts";
import { seasonTable, winnersOf } from "./tables.ts";

const NAMES_MAX = 10;

export function seasonEnd(book: Book, now: number): Static<typeof SeasonEnd> {
  const { club } = book;
  const season = Math.max(1, club.seasons().length);
  const turns = seasonTurnsOf(book, now);
  const later = new Set(turns.flat().map(({ id }) => id));
  const matches = club.matches().toSorted((one, other) => one.startsAt - other.startsAt);
  const all = [...matches.map(({ id }) => id), ...club.points.questions(season)];
  const picks = new Map(all.map((id) => [id, club.points.picksAtSeasonEnd(id, now)]));
  const withBets = fixturesWithOpenBets(book);
  const named = (ids: readonly number[]) => ({
    count: ids.length,
    names: ids.slice(0, NAMES_MAX).map((id) => book.fixture(id)?.name ?? ""),
  });
  const hasLoss = (id: number): boolean => (picks.get(id)?.unplayed ?? 0) > 0 || withBets.has(id);
  const winners = club.points.gameOf(season)
    ? pointsOfSeason(book, season).filter(isWinner)
    : winnersOf(seasonTable(book, season));
  const startsAt = turns[0]?.[0].startsAt;
  const unplayedPicks = [...picks.values()].reduce((sum, { unplayed }) => sum + unplayed, 0);
  return {
    ...(club.keepsPicks ? { clearedPicks: 0, keptPicks: unplayedPicks } : { clearedPicks: unplayedPicks }),
    losing: named(matches.map(({ id }) => id).filter((id) => hasLoss(id) && !later.has(id))),
    stillCounting: named(all.filter((id) => (picks.get(id)?.undecided ?? 0) > 0)),
    leaders: winners.slice(0, WINNERS_MAX).map(({ userId }) => userId),
    ...(startsAt !== undefined && { newMatchesFrom: timeToWire(startsAt) }),
  };
}

function fixturesWithOpenBets(book: Book): Set<number | undefined> {
  const { singles, multiples } = book.club.openBets(VOIDS_MAX);
  const games = new Set([
    ...singles.flatMap((id) => book.bet(id)?.gameId ?? []),
    ...multiples
      .flatMap((id) => book.multiples.get(id)?.legs.flatMap((leg) => leg.picks) ?? [])
      .flatMap(({ gameId, grade }) => (grade === undefined ? gameId : [])),
  ]);
  return new Set(Array.from(games, (id) => book.game(id)?.fixtureId));
}
