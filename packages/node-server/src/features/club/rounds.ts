// The rounds of a club's season. They are not stored: they follow from the fixtures, so a match that moves takes its bets along.
import { hash } from "node:crypto";
import type { Book, ClubMatch, SeasonView } from "@quorumbook/betting-core";
import { DAY_MS } from "../profit-by-day/days.ts";
import { keptWhile } from "./kept.ts";
import { weekReader } from "./weeks.ts";

/** A match that is further than this from the middle of its round was moved. The round does not wait for it. */
const STRAY_MS = 7 * DAY_MS;
/** The matches of a round follow each other within this time, unless some were moved. */
export const PAUSE_MS = 3 * DAY_MS;
const KEY_DIGITS = 12;
/** Sources call one round `Matchday 3`, `3. Round` or `Regular Season - 3`. `Round of 16` is another one. */
const NUMBERED =
  /^(?:(?:match ?day|(?:game|match) ?week|week|round|regular season|spieltag|runde|jornada|giornata|journée)?[\s.,:-]*(\d{1,3})|(\d{1,3})[\s.ªº°]*(?:match ?day|round|spieltag|runde|jornada|giornata))$/u;

/** The matches of one round of a competition. Those that name no round form one round for each week. */
export interface Round {
  /** It is unique over all seasons. */
  readonly id: string;
  readonly season: number;
  /** These two are null for a week. */
  readonly competition: string | null;
  readonly name: string | null;
  /** The name is no more than this number. */
  readonly number: number | null;
  /** The Monday of its first match, in the club's time zone. */
  readonly week: string;
  readonly startsAt: number;
  readonly lastStartsAt: number;
  readonly fixtureIds: readonly number[];
  readonly state: "coming" | "running" | "over";
}

interface Grouped {
  readonly round: Omit<Round, "state">;
  /** The matches that the round waits for. They are kept through a kick-off, so they do not say which are being played. */
  readonly core: readonly ClubMatch[];
}

interface Placed {
  readonly match: ClubMatch;
  /** The key of the round that the match names today, and of the one in which it was opened for picks. */
  readonly named: string;
  readonly opened: string | undefined;
}

/** Returns the rounds of a season, by default the present one, in the order of their middle matches. */
export function roundsOf(book: Book, now: number, season = book.club.seasons().length): Round[] {
  const span = book.club.seasons()[season - 1];
  if (span === undefined) return [];
  const beingPaid = book.club.beingPaid();
  const matches = book.club.matches();
  const playing = keptWhile(
    book,
    "playing",
    [matches],
    () => new Set(matches.filter(({ state }) => state === "playing").map(({ id }) => id)),
  );
  const stateOf = (core: readonly ClubMatch[]): Round["state"] => {
    if (span.endedAt !== null || core.every(({ id, state }) => state === "over" && !beingPaid.has(id)))
      return "over";
    // A match that is called off in advance does not start its round.
    return core.some(
      ({ id, startsAt, state, isCalledOff }) =>
        (state === "over" && !isCalledOff) || playing.has(id) || startsAt <= now,
    )
      ? "running"
      : "coming";
  };
  const sources = [book.club.revision, book.club.calendarStamp(), book.rules().timeZone];
  return keptWhile(book, `rounds ${season}`, sources, () => grouped(book, span)).map(({ round, core }) =>
    Object.assign({ state: stateOf(core) }, round),
  );
}

export function nextRound(rounds: readonly Round[]): Round | undefined {
  return rounds.find(({ state }) => state === "coming");
}

/** The round on which the table opens: the last that has begun and has a result, so that it is not empty. */
export function currentRound(book: Book, rounds: readonly Round[]): Round | undefined {
  const begun = rounds.filter(({ state }) => state !== "coming");
  return (
    begun.findLast((round) => hasResults(book, round)) ??
    begun.findLast(({ state }) => state === "running") ??
    nextRound(rounds) ??
    begun.at(-1)
  );
}

export function hasResults({ club }: Book, { season, fixtureIds }: Round): boolean {
  return fixtureIds.some((id) => club.hasResults(season, id));
}

/** The number by which the book knows a round of its season. */
export function roundNumberOf({ id }: Round): number {
  return Number.parseInt(id.slice(-KEY_DIGITS), 16);
}

function grouped(book: Book, season: SeasonView): Grouped[] {
  const weekOf = weekReader(book.rules().timeZone);
  const groups = new Map<string, ClubMatch[]>();
  const keys = new Map<string, string>();
  const keyOf = (name: string): string => {
    const key = keys.get(name) ?? hash("sha256", name, "hex").slice(0, KEY_DIGITS);
    keys.set(name, key);
    return key;
  };
  const placed = book.club
    .matches()
    .filter((match) => isIn(book, season, match))
    .map((match): Placed => {
      const { competitionKey, round, startsAt } = match;
      const name =
        round === undefined
          ? weekOf(startsAt)
          : `${competitionKey} ${numberOf(round) ?? round.toLowerCase()}`;
      const opened = book.club.points.openedIn(match.id);
      const isOpen = opened?.season === season.number;
      return {
        match,
        named: keyOf(name),
        opened: isOpen ? opened.round.toString(16).padStart(KEY_DIGITS, "0") : undefined,
      };
    });
  const formerKeys = formerKeysOf(placed);
  for (const { match, named, opened } of placed) {
    // A match stays in the round in which it was opened for picks, so no move gives a round two jokers.
    const key = opened ?? formerKeys.get(named) ?? named;
    if (!groups.get(key)?.push(match)) groups.set(key, [match]);
  }
  const all = [...groups].flatMap(([key, matches]): Grouped[] => {
    matches.sort((one, other) => one.startsAt - other.startsAt || one.id - other.id);
    const core = coreOf(withoutReplays(book, matches));
    const [first, last] = [core[0], core.at(-1)];
    if (first === undefined || last === undefined) return [];
    // So the organiser can take back a competition that was chosen by mistake.
    if (matches.every(({ isCalledOff }) => isCalledOff)) return [];
    // A sold bet is a result too, but it wins no round that the season ended before.
    if (!matches.some((match) => beganIn(book, season, match))) return [];
    const round = {
      id: `${season.number}-${key}`,
      season: season.number,
      competition: first.round === undefined ? null : first.competition,
      name: first.round ?? null,
      number: numberOf(first.round ?? ""),
      week: weekOf(first.startsAt),
      startsAt: first.startsAt,
      lastStartsAt: last.startsAt,
      fixtureIds: matches.map(({ id }) => id),
    };
    return [{ round, core }];
  });
  return all.sort((one, other) => middleOf(one.core) - middleOf(other.core));
}

/**
 * An open round keeps its key when its name changes, as a guessed season's does with the first match in July. Returns
 * those keys by the ones that the rounds would get today, so that later matches join them.
 */
function formerKeysOf(placed: readonly Placed[]): Map<string, string> {
  const inUse = new Set(placed.map(({ named }) => named));
  const open = Map.groupBy(placed, ({ opened }) => opened);
  const formerKeys = new Map<string, string>();
  for (const [key, matches] of open) {
    if (key === undefined || inUse.has(key)) continue;
    const inRounds = matches.filter(({ match }) => match.round !== undefined);
    for (const [named, same] of Map.groupBy(inRounds, (one) => one.named))
      if (2 * same.length > matches.length && !open.has(named)) formerKeys.set(named, key);
  }
  return formerKeys;
}

/** The start of the middle match. One match that is brought forward does not move it. */
function middleOf(sorted: readonly ClubMatch[]): number {
  return sorted[sorted.length >> 1]?.startsAt ?? 0;
}

function isIn({ club }: Book, { number, startedAt, endedAt }: SeasonView, match: ClubMatch): boolean {
  const pickedIn = club.points.openedIn(match.id)?.season;
  if (pickedIn === number || club.hasResults(number, match.id)) return true;
  // A result may come before the start that a source has given.
  if (match.state === "over" && (pickedIn !== undefined || club.hasResults(number - 1, match.id)))
    return false;
  return match.startsAt >= startedAt && match.startsAt < (endedAt ?? Number.POSITIVE_INFINITY);
}

/** Whether the match began before the season ended. In the present season it still can. */
function beganIn(book: Book, { number, endedAt }: SeasonView, { id, startsAt }: ClubMatch): boolean {
  if (endedAt === null || startsAt < endedAt || book.club.points.openedIn(id)?.season === number) return true;
  const settledAt = book.fixture(id)?.main?.settledAt;
  return settledAt !== undefined && settledAt <= endedAt;
}

/** Leaves out the matches that were postponed to a date far from the others, however many they are. */
function withoutReplays({ club }: Book, sorted: readonly ClubMatch[]): readonly ClubMatch[] {
  const onTime = sorted.filter(({ id }) => club.points.openedIn(id)?.wasPostponed !== true);
  const last = onTime.at(-1)?.startsAt ?? Number.POSITIVE_INFINITY;
  return sorted.filter(({ startsAt }) => startsAt <= last + PAUSE_MS);
}

/** Leaves out postponed matches, and moved ones if they are at most a third. Two legs of a cup both stay. */
function coreOf(sorted: readonly ClubMatch[]): readonly ClubMatch[] {
  const played = sorted.filter(({ state }) => state !== "postponed");
  const middle = middleOf(played);
  const near = played.filter(({ startsAt }) => Math.abs(startsAt - middle) <= STRAY_MS);
  return 3 * near.length >= 2 * played.length ? near : played;
}

export function numberOf(label: string): number | null {
  const [, after, before] = NUMBERED.exec(label.toLowerCase()) ?? [];
  const digits = after ?? before;
  return digits === undefined ? null : Number(digits);
}
