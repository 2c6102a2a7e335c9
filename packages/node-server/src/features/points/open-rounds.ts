// When matches open for picks. It follows from the book and the time, so a new leader continues where the old one stopped.
import { type Book, type OpenRound, SYSTEM } from "@quorumbook/betting-core";
import { NO_ROUND, OFFERS_MAX } from "@quorumbook/betting-core/internal";
import { keptWhile } from "../club/kept.ts";
import { type Round, roundNumberOf, roundsOf } from "../club/rounds.ts";
import { DAY_MS } from "../profit-by-day/days.ts";

interface Opening {
  readonly fixtureId: number;
  readonly round: number;
  readonly at: number;
}

/** A round opens `openDays` before its first match. After a break it opens earlier, as the round before it begins. */
export function opensAtOf(book: Book, rounds: readonly Round[], round: Round): number {
  const before = rounds
    .slice(0, rounds.indexOf(round))
    .findLast(({ competition }) => competition === round.competition);
  const isNextFrom = before?.startsAt ?? book.club.seasons()[round.season - 1]?.startedAt ?? 0;
  return Math.max(0, Math.min(round.startsAt - leadOf(book, round.season), isNextFrom));
}

/** The commands that the leader must log now. */
export function roundsToOpen(book: Book, now: number): OpenRound[] {
  const { points } = book.club;
  if (points.gameOf() === undefined) return [];
  const due = keptOpenings(book, now).filter(({ at }) => at <= now);
  if (due.length === 0) return [];
  // A match may have begun since the list was made.
  const unopened = new Set(points.unopened(now));
  const openings = due.filter(({ fixtureId }) => unopened.has(fixtureId)).slice(0, OFFERS_MAX);
  return [...new Set(openings.map(({ round }) => round))].map((round) => ({
    type: "openRound",
    actor: SYSTEM,
    round,
    offers: openings.flatMap((each) => (each.round === round ? (points.offerOf(each.fixtureId) ?? []) : [])),
  }));
}

/**
 * The command that must come before the first pick on a match whose round has not opened. It names the whole round,
 * so that it does not tell where a joker goes. Until somebody picks ahead, matches can still change their rounds.
 */
export function openingAhead(book: Book, fixtureId: number, now: number): OpenRound | undefined {
  const { points } = book.club;
  const season = book.club.seasons().length;
  const isNew = (id: number): boolean => points.openedIn(id)?.season !== season;
  if (!isNew(fixtureId) || !points.viewOf(SYSTEM, season, fixtureId, now)?.asks) return undefined;
  const openings = keptOpenings(book, now);
  const round = openings.find((each) => each.fixtureId === fixtureId)?.round;
  if (round === undefined) return undefined;
  const ids = openings.flatMap((each) => (each.round === round ? each.fixtureId : [])).filter(isNew);
  const first = OFFERS_MAX * Math.floor(ids.indexOf(fixtureId) / OFFERS_MAX);
  const offers = ids.slice(first, first + OFFERS_MAX).flatMap((id) => points.offerOf(id) ?? []);
  return { type: "openRound", actor: SYSTEM, round, offers, ahead: true };
}

function keptOpenings(book: Book, now: number): Opening[] {
  const sources = [book.club.revision, book.club.matches(), book.rules().timeZone, leadOf(book)];
  return keptWhile(book, "openings", sources, () => openingsOf(book, now));
}

function openingsOf(book: Book, now: number): Opening[] {
  const unopened = new Set(book.club.points.unopened(now));
  const starts = new Map(book.club.matches().map(({ id, startsAt }) => [id, startsAt]));
  const rounds = roundsOf(book, now);
  const matches = rounds.flatMap((round) => {
    const opensAt = opensAtOf(book, rounds, round);
    // A match that was brought forward does not wait for its round.
    return round.fixtureIds
      .filter((id) => unopened.has(id))
      .map((fixtureId) => ({
        fixtureId,
        round: roundNumberOf(round),
        at: Math.min(opensAt, (starts.get(fixtureId) as number) - leadOf(book)),
      }));
  });
  const questions = [...unopened].filter((id) => !starts.has(id));
  return [...matches, ...questions.map((fixtureId) => ({ fixtureId, round: NO_ROUND, at: 0 }))];
}

function leadOf({ club }: Book, season?: number): number {
  return (club.points.gameOf(season)?.openDays ?? 0) * DAY_MS;
}
