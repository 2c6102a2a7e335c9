// What is news at one moment. It follows from the book alone, so every node says the same.
import { type Book, type FixtureView, type UserId, unixMillis } from "@quorumbook/betting-core";
import type { Bulletin } from "@quorumbook/server-kit";
import { timeToWire } from "../../contract/times.ts";
import { type Round, roundsOf } from "../club/rounds.ts";
import { DAY_MS } from "../profit-by-day/days.ts";
import { AHEAD_MS, closingOf, matchDays, REMINDER_MS } from "./match-days.ts";
import { rankingOf } from "./ranking.ts";

/** A result stays news for so long, so a server that was off for a weekend still sends it. */
export const FRESH_MS = 3 * DAY_MS;
/** The end of a round is looked for so long after its last start. */
const WATCHED_MS = 30 * DAY_MS;
/** A feed gets as long as it waits before it reports a missing result. */
const OVERDUE_MS = { byHand: 4 * 3_600_000, byFeed: 2 * DAY_MS };
const OVERDUE_MAX = 50;

interface About {
  readonly round: string | undefined;
  readonly userIds: readonly UserId[];
}

export function bulletinOf(book: Book, now: number, about: About) {
  const { table, currency, timeZone = "UTC" } = book.rules();
  const seasons = book.club.seasons();
  // The organiser may start a new season a moment after the last result.
  const rounds = seasons
    .slice(-2)
    .filter(({ endedAt }) => endedAt === null || endedAt > now - FRESH_MS)
    .flatMap(({ number }) => roundsOf(book, now, number));
  const asked = rounds.find(({ id }) => id === about.round);
  const calendar = matchDays(book, now);
  const day = calendar.days.find(({ id }) => id === about.round);
  const memberOf = (userId: UserId) => {
    const lacking = day && calendar.lackingOf(userId, day.date);
    return {
      userId,
      isOnBreak: book.persons.of(userId, now).breaks.length > 0,
      ...(asked ? partIn(book, asked, userId) : { hasBet: lacking === undefined }),
      ...(lacking && { lacking }),
    };
  };
  return {
    restoredAs: book.restores().at(-1)?.bookId ?? null,
    currency,
    timeZone,
    coming: book.club.isPlayMoney ? rounds.flatMap((round) => asComing(book, round, now)) : [],
    ended: table === true ? rounds.flatMap((round) => asEnded(book, round, now)) : [],
    overdue: overdueOf(book, now),
    days: calendar.days,
    proposed: book.club.isPlayMoney ? proposedOf(book, now) : [],
    members: (asked ?? day) === undefined ? [] : about.userIds.map(memberOf),
  } satisfies Bulletin;
}

/** The chat's reminder goes by the first match that closes. */
function asComing(book: Book, round: Round, now: number) {
  if (round.state !== "coming" || round.startsAt > now + AHEAD_MS) return [];
  const closesAt = Math.min(...round.fixtureIds.flatMap((id) => closingOf(book, id) ?? []));
  if (closesAt - REMINDER_MS > now) return [];
  return [{ ...headOf(round, closesAt - REMINDER_MS), closesAt: timeToWire(unixMillis(closesAt)) }];
}

function asEnded(book: Book, round: Round, now: number) {
  if (round.state !== "over" || round.lastStartsAt < now - WATCHED_MS) return [];
  // The lost system may have had these results, and sent them.
  if (round.lastStartsAt < (book.restores().at(-1)?.lacksUntil ?? 0)) return [];
  // A correction, or a match that was moved to a later day, makes no old round news again.
  const dueAt = book.club.lastResultAt(round.fixtureIds, round.lastStartsAt);
  if (dueAt < now - FRESH_MS) return [];
  const winners = rankingOf(book, round, "round").winners();
  if (winners.length === 0) return [];
  return [{ ...headOf(round, dueAt), winners, season: rankingOf(book, round, "season").top() }];
}

/** The latest matches that lack their result. A question for the whole season has no time by which it ends. */
function overdueOf(book: Book, now: number) {
  return book.club
    .matches()
    .filter(({ state }) => state === "scheduled" || state === "playing")
    .flatMap(({ id, startsAt }) => (startsAt <= now - OVERDUE_MS.byHand ? (book.fixture(id) ?? []) : []))
    .filter(({ id, main }) => (main ? waitsForScore(main) : book.club.points.openedIn(id) !== undefined))
    .filter((match) => isOverdue(match, now))
    .sort((one, other) => other.startsAt - one.startsAt)
    .slice(0, OVERDUE_MAX)
    .map(shortMatch);
}

function waitsForScore({ type, status }: NonNullable<FixtureView["main"]>): boolean {
  return type !== "outright" && status !== "settled" && status !== "voided";
}

function isOverdue({ feed, control, startsAt }: FixtureView, now: number): boolean {
  return feed === undefined || control === "hand" || startsAt <= now - OVERDUE_MS.byFeed;
}

function proposedOf(book: Book, now: number) {
  return book.club
    .overdue(unixMillis(now))
    .filter(({ proposals }) => proposals.length > 0)
    .slice(0, OVERDUE_MAX)
    .flatMap(({ fixtureId }) => book.fixture(fixtureId) ?? [])
    .map(shortMatch);
}

function shortMatch({ id, name, startsAt }: FixtureView) {
  return { fixtureId: id, name, startsAt: timeToWire(startsAt) };
}

function partIn(book: Book, round: Round, userId: UserId) {
  const inRound = rankingOf(book, round, "round").of(userId);
  const inSeason = rankingOf(book, round, "season").of(userId);
  return {
    hasBet: book.club.hasBetOn(userId, round.fixtureIds),
    ...(inRound && { inRound }),
    ...(inSeason && { inSeason }),
  };
}

function headOf({ id, competition, name, number, startsAt }: Round, dueAt: number) {
  return {
    id,
    competition,
    name,
    number,
    startsAt: timeToWire(unixMillis(startsAt)),
    dueAt: timeToWire(unixMillis(dueAt)),
  };
}
