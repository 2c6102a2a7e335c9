// A new match takes the names that the book has for its competition and its teams, so that one league has one name.
import { competitionKeyOf, namedSeasonOf, seasonOf, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Match } from "../match.ts";
import { pairRows, type Shelf } from "./pair-rows.ts";
import { keysOf, knownOf, NO_COMPETITION } from "./row.ts";

/** A league still runs during a winter break of this length. */
const BREAK_MS = 120 * 86_400_000;

export interface Spelling {
  readonly competition: string;
  /** Set if only the source's name of the competition has the season. */
  readonly season: string | undefined;
  readonly participants: readonly string[];
}

/** @param renamedSides as in a `Pair` */
export type Speller = (match: Match, renamedSides?: ReadonlyMap<number, number>) => Spelling;

export function bookSpelling({ fixtures, competitions }: Shelf, listing: Listing): Speller {
  const keysById = new Map(competitions.map((one) => [one.id, keysOf(one)]));
  const [titles, teams] = [new Map<string, string>(), new Map<string, string>()];
  const namesById = new Map(
    fixtures.flatMap(({ teams: both = [] }) => both.map(({ id, name }) => [id, name] as const)),
  );
  const teamKey = (sport: string, name: string, competition: string): string => {
    const { key, group } = teamKeyOf(name, competition);
    return `${sport} ${group} ${key}`;
  };
  // The oldest fixture of a season comes last, so its name counts.
  for (const fixture of fixtures.toSorted((one, other) => other.id - one.id)) {
    const { sport = "football", competition, competitionId = 0, season } = fixture;
    for (const key of keysById.get(competitionId) ?? []) titles.set(`${sport} ${season} ${key}`, competition);
    for (const { name, aliases = [] } of fixture.teams ?? [])
      for (const each of [name, ...aliases]) teams.set(teamKey(sport, each, competition), name);
  }
  return ({ participants, start, season, ...match }, renamedSides) => {
    const sport = match.sport ?? listing.sport ?? "football";
    const title = match.competition ?? listing.competition ?? NO_COMPETITION;
    const itsSeason = seasonOf({ season, competition: title, startsAt: start?.at ?? 0 });
    const competition = titles.get(`${sport} ${itsSeason} ${competitionKeyOf(title).key}`) ?? title;
    const names = participants.map(
      (name, side) =>
        namesById.get(renamedSides?.get(side) ?? 0) ?? teams.get(teamKey(sport, name, title)) ?? name,
    );
    return {
      competition,
      season:
        namedSeasonOf({ competition }) === undefined ? namedSeasonOf({ competition: title }) : undefined,
      participants: names.length === 2 && names[0] !== names[1] ? names : participants,
    };
  };
}

/** The competitions in which the book has those matches of a list that name none. */
export function competitionsOfRecognised(listing: Listing, shelf: Shelf, now: number): string[] {
  const unnamed = listing.matches.filter(({ competition }) => competition === undefined);
  if (unnamed.length === 0 || shelf.fixtures.length === 0 || listing.origin === "own") return [];
  const recognised = unnamed
    .map(pairRows(listing, shelf, now))
    .flatMap(({ fixture, doubt }) => (fixture !== undefined && doubt === undefined ? fixture : []))
    .filter(({ competition }) => competition !== NO_COMPETITION);
  if (recognised.some(({ competition }) => competition === listing.competition)) return [];
  return [
    ...new Map(recognised.map((one) => [one.competitionId ?? one.competition, one.competition])).values(),
  ];
}

/**
 * The running competitions in which both teams of an unnamed new match play, the one with the most such matches first.
 * The list may be their next round, or a friendly, so only a person can say.
 */
export function competitionsOfTeams(listing: Listing, shelf: Shelf, now: number): string[] {
  const unnamed = listing.matches.filter(({ competition }) => competition === undefined);
  if (unnamed.length === 0 || listing.competition !== undefined || listing.origin === "own") return [];
  const pairOf = pairRows(listing, shelf, now);
  // A list of which the book has a part is a newer copy, and its new rows stay with the others.
  if (unnamed.some((match) => pairOf(match).fixture !== undefined)) return [];
  const named = shelf.fixtures.filter(
    ({ competition, state }) => competition !== NO_COMPETITION && state !== "abandoned",
  );
  const counted = [...Map.groupBy(named, (one) => one.competitionId ?? one.competition).values()].flatMap(
    (fixtures) => {
      const { competition, sport, startsAt } = fixtures.reduce((last, one) =>
        one.startsAt > last.startsAt ? one : last,
      );
      if (Date.parse(startsAt) < now - BREAK_MS) return [];
      const teams = new Set(fixtures.flatMap((one) => knownOf(one, undefined, now).sides.flat()));
      const count = unnamed.filter(
        (match) =>
          (match.start?.at ?? 0) > now &&
          (match.sport ?? sport) === (sport ?? match.sport) &&
          match.participants.length === 2 &&
          match.participants.every((name) => teams.has(teamKeyOf(name).key)),
      ).length;
      return count === 0 ? [] : [{ competition, count }];
    },
  );
  return counted.sort((one, other) => other.count - one.count).map(({ competition }) => competition);
}
