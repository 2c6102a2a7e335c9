// The list of the match day: which lines it has, and how they are grouped.
import type { Fixture } from "@quorumbook/client";
import { type CatalogEntry, isOnOffer } from "../stores/games.ts";
import { strings } from "../strings.ts";
import { startOfDay } from "./time.ts";

/** A fixture, or a game that has none. */
export interface Line {
  readonly path: string;
  readonly name: string;
  /** Home and away, or the name alone. */
  readonly sides: readonly string[];
  /** What a search looks at. */
  readonly words: string;
  readonly competition: string;
  /** The start in milliseconds, or `ANY_TIME`. */
  readonly at: number;
  /** The reader's midnight before the start, `IN_PLAY` or `ANY_TIME`. */
  readonly day: number;
  /** The game whose prices the line shows. */
  readonly gameId: number;
  readonly moreMarkets: number;
}

export const IN_PLAY = 0;
export const ANY_TIME = Number.MAX_SAFE_INTEGER;

/** Everything that can be bet on at `now`, earliest start first. */
export function linesOf(fixtures: readonly Fixture[], games: readonly CatalogEntry[], now: number): Line[] {
  const ended = new Set(games.filter((game) => !isOnOffer(game)).map(({ id }) => id));
  const matches = fixtures
    .filter(({ state }) => state === "scheduled" || state === "halfTime")
    .filter(({ inPlay, startsAt }) => inPlay || Date.parse(startsAt) > now)
    .filter(({ gameIds }) => gameIds.some((id) => !ended.has(id)));
  const others = games.filter((game) => game.fixtureId === undefined && isOnOffer(game));
  return [...matches.map(fixtureLine), ...others.map(gameLine)]
    .map((line) => ({ ...line, day: dayOf(line.at, now) }))
    .sort((a, b) => a.at - b.at);
}

/** The lines of each day and competition. Within a day, the competition with most matches comes first. */
export function groupsOf(lines: readonly Line[]): { day: number; competition: string; lines: Line[] }[] {
  return groupBy(lines, (line) => line.day).flatMap(([day, ofDay]) =>
    byCompetition(ofDay).map(([competition, lines]) => ({ day, competition, lines })),
  );
}

export function byCompetition(lines: readonly Line[]): [string, Line[]][] {
  return groupBy(lines, (line) => line.competition).sort((a, b) => b[1].length - a[1].length);
}

/** Groups in the order of their first items. iOS 16 has no `Map.groupBy`. */
export function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): [Key, Item[]][] {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group) group.push(item);
    else groups.set(keyOf(item), [item]);
  }
  return [...groups];
}

function dayOf(at: number, now: number): number {
  if (at === ANY_TIME) return ANY_TIME;
  return at <= now ? IN_PLAY : startOfDay(at);
}

function fixtureLine({ id, name, participants, competition, startsAt, gameIds }: Fixture): Omit<Line, "day"> {
  return {
    path: `/matches/${id}`,
    name,
    sides: name === participants.join(" – ") ? participants : [name],
    words: [name, competition, ...participants].join(" "),
    competition,
    at: Date.parse(startsAt),
    gameId: gameIds[0] ?? 0,
    moreMarkets: gameIds.length - 1,
  };
}

function gameLine({ id, question, category, startsAt, closesAt }: CatalogEntry): Omit<Line, "day"> {
  const time = startsAt ?? closesAt;
  return {
    path: `/games/${id}`,
    name: question,
    sides: [question],
    words: question,
    competition: category === "virtual" ? strings.category.virtual : strings.day.specials,
    at: time === undefined ? ANY_TIME : Date.parse(time),
    gameId: id,
    moreMarkets: 0,
  };
}
