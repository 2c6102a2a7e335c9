// The list of the match day: which lines it has, and how they are grouped.
import type { Fixture, Sport } from "@quorumbook/client";
import { type CatalogEntry, isOnOffer } from "../stores/games.ts";
import type { Outlined } from "../stores/outline.ts";
import { strings } from "../strings/first-load.ts";
import { competitionNames } from "./one-name.ts";
import { isProvisional, sportOf, type Stage, stageOf } from "./play.ts";
import { startOfDay } from "../text/time.ts";

/** A fixture, or a game that has none. */
export interface Line {
  readonly path: string;
  readonly name: string;
  /** What a search looks at. */
  readonly words: string;
  readonly sport: Sport;
  readonly competition: string;
  /** The start in milliseconds, or `ANY_TIME`. */
  readonly at: number;
  /** The reader's midnight before the start, or `ANY_TIME`. What has begun belongs to today. */
  readonly day: number;
  /** A line that has neither prices nor a score to show is `off`. */
  readonly stage: Stage;
  /** The game whose prices the line shows. */
  readonly gameId: number;
  readonly fixture?: Fixture;
  /** The id of a fixture that only the outline has named so far. Such a line is counted, but cannot be drawn. */
  readonly unread?: number;
  /** The customer has an open bet on it, so it is never left out. */
  readonly isAtStake?: boolean;
}

export interface Group {
  readonly day: number;
  readonly sport: Sport;
  readonly competition: string;
  readonly lines: readonly Line[];
}

export const ANY_TIME = Number.MAX_SAFE_INTEGER;
/** A match that began this long before midnight still counts as today's. */
export const LATE_MATCH_MS = 3 * 3_600_000;

const STAGES: readonly Stage[] = ["live", "later", "over", "off"];

/**
 * A line for every fixture and game that the page knows, and for every other fixture of the outline.
 *
 * @param atStake the markets on which the customer has an open bet
 */
export function linesOf(
  fixtures: readonly Fixture[],
  games: readonly CatalogEntry[],
  now: number,
  outlined: readonly Outlined[] = [],
  atStake: ReadonlySet<number> = new Set(),
): Line[] {
  const ended = new Set(games.filter((game) => !isOnOffer(game)).map(({ id }) => id));
  const known = new Set(fixtures.map(({ id }) => id));
  const competitionOf = competitionNames(fixtures);
  const idOf = (line: Omit<Line, "day">): number => line.fixture?.id ?? line.unread ?? 0;
  // A line must not change its place when its fixture is read.
  const matches = [
    ...fixtures.map((fixture) => ({
      ...fixtureLine(fixture, listedStage(fixture, ended, now)),
      competition: competitionOf(fixture),
    })),
    ...outlined.filter(({ id }) => !known.has(id)).map((row) => unreadLine(row, now)),
  ].sort((a, b) => a.at - b.at || idOf(a) - idOf(b));
  return [...matches, ...games.filter((game) => game.fixtureId === undefined).map(gameLine)].map((line) => ({
    ...line,
    day: dayOf(line.at, now),
    ...((line.fixture?.gameIds ?? [line.gameId]).some((id) => atStake.has(id)) && {
      isAtStake: true,
      stage: line.stage === "off" ? stageAtStake(line.fixture, now) : line.stage,
    }),
  }));
}

/** Where a match is listed that only a bet keeps in sight. One that waits for its result stands with the finished ones. */
function stageAtStake(fixture: Fixture | undefined, now: number): Stage {
  const stage = fixture && !awaitsResult(fixture, now) ? stageOf(fixture, now) : "over";
  return stage === "off" ? "over" : stage;
}

/** Whether a match that nobody reports must have ended by now. */
export function awaitsResult({ state, live, inPlay, startsAt }: Fixture, now: number): boolean {
  return state === "scheduled" && !live && !inPlay && Date.parse(startsAt) + LATE_MATCH_MS <= now;
}

/** The day under which a start is listed. */
export function dayOf(at: number, now: number): number {
  return at >= ANY_TIME ? at : startOfDay(Math.max(at, now));
}

/** Live matches come first, then those to come. Finished ones are last, with the latest on top. */
export function inOrder(lines: readonly Line[]): Line[] {
  return [...lines].sort(
    (a, b) => a.day - b.day || rankOf([a]) - rankOf([b]) || (a.stage === "over" ? b.at - a.at : a.at - b.at),
  );
}

/** Groups by day, sport and competition. Within a day, what is live comes first, and then what has most matches. */
export function groupsOf(lines: readonly Line[]): Group[] {
  return groupBy(inOrder(lines), (line) => line.day).flatMap(([day, ofDay]) =>
    ranked(ofDay, (line) => line.sport).flatMap(([sport, ofSport]) =>
      ranked(ofSport, (line) => line.competition).map(([competition, lines]) => ({
        day,
        sport,
        competition,
        lines,
      })),
    ),
  );
}

/** The groups as far as their first `count` lines reach. */
export function firstOf(groups: readonly Group[], count: number): Group[] {
  let left = count;
  return groups.flatMap((group) => {
    const lines = group.lines.slice(0, left);
    left -= lines.length;
    return lines.length === 0 ? [] : { ...group, lines };
  });
}

/** Groups in the order of their first items. */
export function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): [Key, Item[]][] {
  return [...Map.groupBy(items, keyOf)];
}

function ranked<Key>(lines: readonly Line[], keyOf: (line: Line) => Key): [Key, Line[]][] {
  return groupBy(lines, keyOf).sort(([, a], [, b]) => rankOf(a) - rankOf(b) || b.length - a.length);
}

function rankOf([first]: readonly Line[]): number {
  return STAGES.indexOf(first?.stage ?? "off");
}

function listedStage(fixture: Fixture, endedGames: ReadonlySet<number>, now: number): Stage {
  const stage = stageOf(fixture, now);
  if (stage === "over") return Date.parse(fixture.startsAt) < startOfDay(now) - LATE_MATCH_MS ? "off" : stage;
  const takesBets =
    (fixture.inPlay || stage === "later") && fixture.gameIds.some((id) => !endedGames.has(id));
  const isAwaited = stage === "later" && isProvisional(fixture);
  return takesBets || isAwaited || fixture.live ? stage : "off";
}

function fixtureLine(fixture: Fixture, stage: Stage): Omit<Line, "day"> {
  const { id, name, participants, competition, startsAt, gameIds } = fixture;
  return {
    path: `/matches/${id}`,
    name,
    words: [name, competition, ...participants].join(" "),
    sport: sportOf(fixture),
    competition,
    at: Date.parse(startsAt),
    stage,
    gameId: gameIds[0] ?? 0,
    fixture,
  };
}

function unreadLine(row: Outlined, now: number): Omit<Line, "day"> {
  const { id, sport, competition } = row;
  const at = Date.parse(row.startsAt);
  const byClock = at > now ? "later" : row.inPlay ? "live" : "off";
  const stage = row.stage === "over" && at < startOfDay(now) - LATE_MATCH_MS ? "off" : (row.stage ?? byClock);
  return {
    path: `/matches/${id}`,
    name: "",
    words: "",
    sport,
    competition,
    at,
    stage,
    gameId: 0,
    unread: id,
  };
}

function gameLine(game: CatalogEntry): Omit<Line, "day"> {
  const time = game.startsAt ?? game.closesAt;
  return {
    path: `/games/${game.id}`,
    name: game.question,
    words: game.question,
    sport: "other",
    competition: game.category === "virtual" ? strings.category.virtual : strings.day.specials,
    at: time === undefined ? ANY_TIME : Date.parse(time),
    stage: isOnOffer(game) ? "later" : "off",
    gameId: game.id,
  };
}
