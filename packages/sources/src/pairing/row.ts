// Rows and fixtures in the form in which they are compared.
import { competitionKeyOf, seasonOf, teamKeyOf } from "@quorumbook/betting-core/internal";
import type { Listing, Match, Sport } from "../match.ts";
import { type Competition, type Fixture, hasBegun, isOver } from "../sync/book.ts";
import { madeRef } from "../text/names.ts";

/** The competition of new matches that name none. */
export const NO_COMPETITION = "Matches";

export interface Row {
  readonly match: Match;
  readonly sport: Sport | undefined;
  /** The key of the competition that the row itself names. A calendar's or a file's name may be anything. */
  competition: string | undefined;
  /** Whether the book has a competition of that name. */
  isCompetitionKnown: boolean;
  /** The keys of its sides. Like the competition, a side gets the book's key once it is found to be renamed. */
  readonly sides: string[];
  /** For each side: `women`, `u19`, or empty. */
  readonly groups: readonly string[];
  readonly season: string | undefined;
  readonly round: string | undefined;
  /** Whether it says that the match is still to be played. */
  readonly isToCome: boolean;
}

export interface Known {
  readonly fixture: Fixture;
  /** The keys of all names of its competition. */
  readonly competitions: ReadonlySet<string>;
  /** For each side, the keys of all its names. The fixture's own is first. */
  readonly sides: readonly (readonly string[])[];
  readonly groups: readonly string[];
  /** Its start, and those of its feed and its files if a person has set another. */
  readonly starts: readonly number[];
  readonly round: string | undefined;
  readonly hasBegun: boolean;
  /** Whether a result or a live score says so, and not only the clock. */
  readonly isPlayed: boolean;
}

export function rowOf(match: Match, listing: Listing, books: readonly Competition[], now: number): Row {
  const { participants, start, season, result, live } = match;
  const sport = match.sport ?? listing.sport;
  const title = match.competition ?? listing.competition ?? "";
  const competition = match.competition === undefined ? undefined : competitionKeyOf(title).key;
  const keys = participants.map((name) => teamKeyOf(name, title));
  return {
    match,
    sport,
    competition,
    isCompetitionKnown: books.some((one) => (sport ?? one.sport) === one.sport || one.sport === "other"),
    sides: keys.map(({ key }) => key),
    groups: keys.map(({ group }) => group),
    season: start && seasonOf({ season, competition: title, startsAt: start.at }),
    round: roundKeyOf(match.round),
    isToCome: (result ?? live) === undefined && start !== undefined && start.at > now,
  };
}

export function knownOf(fixture: Fixture, competition: Competition | undefined, now: number): Known {
  const { participants, teams, feed, listed } = fixture;
  const namesOf = (name: string, side: number): string[] =>
    [name, feed?.participants[side], teams?.[side]?.name, teams?.[side]?.aliases].flatMap((one) => one ?? []);
  return {
    fixture,
    competitions: new Set([competitionKeyOf(fixture.competition).key, ...keysOf(competition)]),
    sides: participants.map((name, side) => [
      ...new Set(namesOf(name, side).map((one) => teamKeyOf(one).key)),
    ]),
    groups: participants.map((name) => teamKeyOf(name, fixture.competition).group),
    starts: [
      ...new Set([fixture, feed, ...(listed?.sources ?? [])].flatMap((one) => one?.startsAt ?? [])),
    ].map(Date.parse),
    round: roundKeyOf(fixture.round),
    hasBegun: hasBegun(fixture, now),
    isPlayed: fixture.state !== "abandoned" && (isOver(fixture) || hasBegun(fixture, -Infinity)),
  };
}

/** The ref of a new fixture without an id. A second match on that day ends with `270814~2`, which is as long as a date. */
export function madeRefOf({ match }: Row, listing: Listing, count = 1): string {
  const { competition = listing.competition ?? NO_COMPETITION, name, participants } = match;
  const day = match.start?.day ?? "";
  const end = count === 1 ? day : `${day.replaceAll("-", "").slice(2)}~${count}`;
  return madeRef(competition, name ? [name] : participants, end);
}

export function keysOf(competition: Competition | undefined): string[] {
  const names = competition === undefined ? [] : [competition.name, ...(competition.aliases ?? [])];
  return names.map((name) => competitionKeyOf(name).key);
}

/** Labels change within a season: `Matchday 1` becomes `1. Round`. Only a round with a number is compared. */
function roundKeyOf(label: string | undefined): string | undefined {
  return label?.match(/\d+/g)?.map(Number).join(".");
}
