// GET /api/round: one round as a member fills it in and follows it.
import {
  ArchiveError,
  type Book,
  type ClubMatch,
  type FixtureView,
  OUTCOMES_MAX,
  type PointsStanding,
  type UserId,
} from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { unchanged } from "../../contract/unchanged.ts";
import { roundHead, WINNERS_MAX } from "../club/answers.ts";
import type { AskedSeason } from "../club/asked-season.ts";
import { nextRound, PAUSE_MS, type Round } from "../club/rounds.ts";
import { fixtureAnswer } from "../fixtures/fixture-answer.ts";
import { DAY_MS } from "../profit-by-day/days.ts";
import { opensAtOf } from "./open-rounds.ts";
import type { PointsRound, RoundSheet } from "./schemas.ts";
import { isWinner, pointsOfRound } from "../club/points-tables.ts";

const PLAY_MS = 4 * 3_600_000;
const MOVED_MAX = 50;
const NAMES_MAX = 20;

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
    return fixture && view
      ? [{ fixture: fixtureAnswer(fixture), ...unchanged(view), ...reopening(asked, id) }]
      : [];
  };
  const moved = movedMatches(asked);
  const missingOf = (ids: readonly number[]): number =>
    ids.filter((id) => points.lacksPick(userId, id, now)).length;
  const matches = fixtureIds.flatMap(match);
  const others = moved
    .filter((id) => !fixtureIds.includes(id))
    .slice(0, MOVED_MAX)
    .flatMap(match);
  const questions = points.questions(season).flatMap(match);
  const largeQuestions = [...matches, ...others, ...questions].filter((each) => !isSmall(each));
  return {
    at: timeToWire(now),
    season,
    game: points.gameOf(season) ?? null,
    round: neighbour(0),
    previous: neighbour(-1),
    next: neighbour(1),
    matches: matches.filter(isSmall),
    moved: others.filter(isSmall),
    questions: questions.filter(isSmall),
    ...(largeQuestions.length > 0 && { largeQuestions }),
    missing: missingOf(fixtureIds),
    missingElsewhere: rounds
      .filter((other) => round !== undefined && isDueWith(round, other))
      .flatMap((other) => {
        const missing = missingOf(other.fixtureIds.filter((id) => !moved.includes(id)));
        return missing === 0 ? [] : { round: pointsRound(asked, other), missing };
      }),
    canMoveJoker: fixtureIds.some((id) => points.takesJoker(userId, id, now)),
  };
}

function isSmall({ fixture }: { fixture: Pick<FixtureView, "participants"> }): boolean {
  return fixture.participants.length <= OUTCOMES_MAX;
}

/** Only the later rounds of the same competition can wait. */
function isDueWith(round: Round, other: Round): boolean {
  if (other === round || other.state === "over") return false;
  return other.competition !== round.competition || other.startsAt <= round.lastStartsAt;
}

function reopening({ book, season }: AskedSeason, fixtureId: number) {
  const found = book.club.points.reopeningOf(season, fixtureId);
  if (found === undefined) return {};
  const { at, times, changedBy } = found;
  return {
    reopened: {
      at: timeToWire(at),
      times,
      changes: changedBy.length,
      changedBy: changedBy.slice(0, NAMES_MAX),
    },
  };
}

/** The matches with picks that no round waits for. Those with a start come first, the earliest at the top. */
function movedMatches({ book: { club }, season, rounds }: AskedSeason): number[] {
  const isInTurn = ({ id, startsAt }: ClubMatch): boolean =>
    rounds.some(
      (round) =>
        startsAt >= round.startsAt && startsAt <= round.lastStartsAt && round.fixtureIds.includes(id),
    );
  const unsettled = club
    .matches()
    .filter(({ id, state }) => state !== "over" && club.points.openedIn(id)?.season === season)
    .filter(({ id }) => club.points.openedIn(id)?.isAhead !== true)
    .sort((one, other) => one.startsAt - other.startsAt);
  return [
    ...unsettled.filter((match) => match.state !== "postponed" && !isInTurn(match)),
    ...unsettled.filter(({ state }) => state === "postponed"),
  ].map(({ id }) => id);
}

/** The round that was asked for, or else the one that matters now. Neither an overdue result nor a long pause keeps a round in front. */
export function roundInSight(asked: AskedSeason): Round | undefined {
  const { book, round, rounds, now } = asked;
  const near = book.club
    .matches()
    .filter(
      ({ state, startsAt }) => state !== "postponed" && now < startsAt + DAY_MS && startsAt < now + PAUSE_MS,
    );
  const running = rounds.findLast(
    ({ state, lastStartsAt, fixtureIds }) =>
      state === "running" && now < lastStartsAt + DAY_MS && near.some(({ id }) => fixtureIds.includes(id)),
  );
  return round ?? running ?? roundOfNextMatch(asked) ?? rounds.at(-1);
}

/** A match stays the next one while it is being played. One that every sheet lists as `moved` brings no old round back. */
function roundOfNextMatch(asked: AskedSeason): Round | undefined {
  const { book, rounds, now } = asked;
  const moved = new Set(movedMatches(asked));
  const [next] = book.club
    .matches()
    .filter(
      ({ id, state, startsAt }) =>
        !moved.has(id) && (state === "scheduled" || state === "playing") && now < startsAt + PLAY_MS,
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
