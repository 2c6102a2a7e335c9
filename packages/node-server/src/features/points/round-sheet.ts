// GET /api/round: one round as a member fills it in and follows it.
import {
  ArchiveError,
  type Book,
  type FixtureView,
  type PointsStanding,
  type UserId,
} from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { unchanged } from "../../contract/unchanged.ts";
import { roundHead, WINNERS_MAX } from "../club/answers.ts";
import type { AskedSeason } from "../club/asked-season.ts";
import { nextRound, type Round } from "../club/rounds.ts";
import { fixtureAnswer } from "../fixtures/fixture-answer.ts";
import { DAY_MS } from "../results/days.ts";
import { opensAtOf } from "./open-rounds.ts";
import type { PointsRound, RoundSheet } from "./schemas.ts";
import { isWinner, pointsOfRound } from "./tables.ts";

const PLAY_MS = 4 * 3_600_000;

export function roundSheet(asked: AskedSeason, userId: UserId): Static<typeof RoundSheet> {
  const { book, season, rounds, now } = asked;
  const { points } = book.club;
  const round = roundInSight(asked);
  const fixtureIds = round?.fixtureIds ?? [];
  const neighbour = (step: number) => {
    const found = round && rounds[rounds.indexOf(round) + step];
    return found === undefined ? null : pointsRound(asked, found);
  };
  const match = (id: number) => {
    const [fixture, view] = [unlessForgotten(book, id), points.viewOf(userId, season, id, now)];
    return fixture && view ? [{ fixture: fixtureAnswer(fixture), ...unchanged(view) }] : [];
  };
  return {
    at: timeToWire(now),
    season,
    game: points.gameOf(season) ?? null,
    round: neighbour(0),
    previous: neighbour(-1),
    next: neighbour(1),
    matches: fixtureIds.flatMap(match),
    questions: points.questions(season).flatMap(match),
    missing: fixtureIds.filter((id) => points.lacksPick(userId, id, now)).length,
    canMoveJoker: fixtureIds.some((id) => points.takesJoker(userId, id, now)),
  };
}

/** The round that was asked for, or else the one that matters now. An overdue result does not keep its round in front. */
export function roundInSight({ book, round, rounds, now }: AskedSeason): Round | undefined {
  const running = rounds.findLast(
    ({ state, lastStartsAt }) => state === "running" && now < lastStartsAt + DAY_MS,
  );
  return round ?? running ?? roundOfNextMatch(book, rounds, now) ?? rounds.at(-1);
}

/** That may be a match of an old round that was moved. It stays the next one while it is being played. */
function roundOfNextMatch(book: Book, rounds: readonly Round[], now: number): Round | undefined {
  const [next] = book.club
    .matches()
    .filter(
      ({ state, startsAt }) => (state === "scheduled" || state === "playing") && now < startsAt + PLAY_MS,
    )
    .sort((one, other) => one.startsAt - other.startsAt);
  return (
    rounds.find(({ fixtureIds }) => next !== undefined && fixtureIds.includes(next.id)) ?? nextRound(rounds)
  );
}

export function pointsRound({ book, rounds }: AskedSeason, round: Round): Static<typeof PointsRound> {
  return {
    ...roundHead(round),
    opensAt: timeToWire(opensAtOf(book, rounds, round)),
    winners: round.state === "over" ? listedWinners(pointsOfRound(book, round)) : [],
  };
}

export function listedWinners(table: readonly PointsStanding[]): PointsStanding[] {
  return table.slice(0, WINNERS_MAX).filter(isWinner);
}

/** An operator may have deleted a match's markets from the archive. Its points stay in the tables. */
function unlessForgotten(book: Book, id: number): FixtureView | undefined {
  try {
    return book.fixture(id);
  } catch (error) {
    if (error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN") return undefined;
    throw error;
  }
}
