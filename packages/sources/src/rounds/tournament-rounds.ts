// Some sources call each day of a tournament a round. In a club, every round has a joker and a winner, so these rounds
// follow the teams instead: their first group match is in round 1, and each knock-out stage is one round.
import { DAY_MS } from "../pairing/evidence.ts";
import type { Listing, Match } from "../match.ts";
import type { Shelf } from "../pairing/pair-rows.ts";
import { NO_COMPETITION } from "../pairing/row.ts";
import { areWhole } from "../shape/groups.ts";
import { stageIn } from "../shape/labels.ts";
import { meetingsOf, roundRobinsOf } from "../shape/meeting.ts";
import { TOURNAMENT_MS } from "../shape/with-shape.ts";
import type { Fixture } from "../sync/book.ts";
import { nameOf } from "../sync/preview.ts";
import { byCompetitionSeason, type Scheduled, sideKeys } from "./book-names.ts";

/** The rounds of a regrouped tournament, until a list gives the same rounds other names. */
const OWN_NAME = /^Round (\d+)$/;
/** As in `Quarter-final 2`, which would be a round of one match. */
const MATCH_NUMBER = /(?<=finals?|finale|^qf|^sf)\W*\d$/i;
/** One match, or two that swap their rounds. */
const CORRECTED_MAX = 2;

interface Entry extends Scheduled {
  readonly sides: readonly string[];
  /** The same for both orders of the sides. */
  readonly pair: string;
  readonly round: string | undefined;
  readonly isInGroup: boolean;
}

type Listed = Entry & { readonly match: Match };
type Booked = Entry & { readonly fixture: Fixture };

export interface Regrouped {
  readonly listing: Listing;
  /** Whether the listing has a tournament for which `isWanted` makes a difference. */
  readonly hasChoice: boolean;
  /** For a preview: where the rounds are not those that its reader expects. */
  readonly notes: readonly string[];
}

/**
 * Names the rounds before the rows are paired, so that a match that has moved is still found by its round.
 *
 * @param listing with its shape
 * @param isWanted regroups a tournament that the book does not have yet. One that it has keeps its grouping either way,
 * but without this it takes the names of a list that has the same rounds
 */
export function withTournamentRounds(listing: Listing, shelf: Shelf, isWanted: boolean): Regrouped {
  const isInGroup = ({ group }: Match | Fixture): boolean => group !== undefined;
  if (listing.origin === "own" || ![...listing.matches, ...shelf.fixtures].some(isInGroup))
    return { listing, hasChoice: false, notes: [] };
  const names = new Map<Match, string>();
  const choices = new Map<Match, boolean>();
  const notes: string[] = [];
  let hasChoice = false;
  for (const { listed, booked } of seasonsOf(listing, shelf)) {
    const isNew = booked.length === 0;
    const choose = (isRegrouped: boolean): void => {
      for (const one of listed) if (isNew && one.isInGroup) choices.set(one.match, isRegrouped);
    };
    choose(false);
    if (isNew && isWanted) notes.push(...brokenGroupInWords(listed));
    if (isNew ? !isTournament(listed) : !wasRegrouped(listed, booked, isWanted)) continue;
    const { rounds, counterparts } = roundsOf(listed, booked);
    const changed = [...rounds].filter(([{ round }, name]) => round !== name);
    // A source that has the same rounds under other names keeps those.
    if (isNew && hasTheseRounds(listed, new Map(changed))) continue;
    if (!isNew && !isWanted && keepsRounds(rounds, counterparts, booked)) {
      notes.push(...takenInWords(changed.filter(([one]) => counterparts.has(one))));
      continue;
    }
    if (!isNew) notes.push(...keptInWords(changed));
    hasChoice ||= isNew;
    choose(isWanted);
    if (isWanted || !isNew) for (const [{ match }, name] of changed) names.set(match, name);
  }
  const matches = listing.matches.map((match) => ({
    ...match,
    ...(names.has(match) && { round: names.get(match), isRoundMade: true }),
    ...(choices.has(match) && { isRegrouped: choices.get(match) }),
  }));
  return { listing: { ...listing, matches }, hasChoice, notes };
}

/** The listing's matches of each competition and season, with the book's. Both are sorted by their starts. */
function seasonsOf(listing: Listing, shelf: Shelf): { listed: Listed[]; booked: Booked[] }[] {
  const keyOf = sideKeys(shelf);
  const entryOf = (
    { participants, season, round, group }: Match | Fixture,
    competition: string,
    at: number,
  ): Entry => {
    const sides = participants.map(keyOf);
    return {
      competition,
      season,
      at,
      sides,
      pair: sides.toSorted().join("\n"),
      round,
      isInGroup: group !== undefined,
    };
  };
  const booked = shelf.fixtures
    .filter(({ participants }) => participants.length === 2)
    .map((fixture) =>
      Object.assign(entryOf(fixture, fixture.competition, Date.parse(fixture.startsAt)), { fixture }),
    );
  const byPair = Map.groupBy(booked, ({ pair }) => pair);
  const titles = Map.groupBy(
    meetingsOf(listing.matches),
    ({ match }) => match.competition ?? listing.competition ?? NO_COMPETITION,
  );
  const named = new Map<Listed, Booked>();
  const listed = [...titles].flatMap(([title, meetings]) => {
    const own = meetings.map(({ match, at }) => Object.assign(entryOf(match, title, at), { match }));
    // The list may call the competition by a name that the book does not know, or by none.
    const same = own.flatMap(
      ({ pair, at }) => byPair.get(pair)?.find((one) => Math.abs(one.at - at) < DAY_MS) ?? [],
    );
    const known = same[0];
    const isNear = ({ at }: Entry): boolean =>
      known !== undefined && Math.abs(at - known.at) <= TOURNAMENT_MS;
    for (const one of own.filter(isNear)) named.set(one, known as Booked);
    return own;
  });
  const seasons = byCompetitionSeason<Listed | Booked>(
    [...listed.filter((one) => !named.has(one)), ...booked],
    shelf,
  );
  const seasonOf = new Map(seasons.flatMap((season) => season.map((one) => [one, season] as const)));
  for (const [one, known] of named) seasonOf.get(known)?.push(one);
  return seasons
    .map((season) => season.sort((one, other) => one.at - other.at))
    .map((season) => ({
      listed: season.filter((one) => "match" in one),
      booked: season.filter((one) => "fixture" in one),
    }))
    .filter((season) => season.listed.length > 0);
}

/** Whether there are whole groups in which the teams meet once, within a tournament's time. */
function isTournament(listed: readonly Listed[]): boolean {
  const meetings = meetingsOf(listed.filter(({ isInGroup }) => isInGroup).map(({ match }) => match));
  const groups = [...Map.groupBy(meetings, ({ match }) => match.group).values()];
  const isShort = (meetings.at(-1)?.at ?? 0) - (meetings[0]?.at ?? 0) <= TOURNAMENT_MS;
  return isShort && areWhole(groups) && groups.every((group) => roundRobinsOf(group) === 1);
}

/** Whether the book's group matches have rounds that an import has named, and not the source. */
function wasRegrouped(listed: readonly Listed[], booked: readonly Booked[], isWanted: boolean): boolean {
  const inGroups = booked.filter(({ isInGroup }) => isInGroup);
  const byPair = new Map(inGroups.map((one) => [one.pair, one]));
  const isOwn = inGroups.length > 0 && inGroups.every(({ round = "" }) => OWN_NAME.test(round));
  const isShort = ({ at }: Entry): boolean => Math.abs(at - (inGroups[0]?.at ?? 0)) <= TOURNAMENT_MS;
  const standing = inGroups.filter(({ fixture }) => fixture.state !== "abandoned");
  if (!isOwn || !listed.some(isShort) || new Set(standing.map(({ pair }) => pair)).size < standing.length)
    return false;
  const known = listed.filter((one) => isGroupMatch(one, byPair.get(one.pair)));
  // A list without any of the book's group matches has the later stages, or is another tournament.
  if (known.length === 0 && listed.some(({ isInGroup }) => isInGroup)) return false;
  const stored = inGroups.find(({ fixture }) => fixture.regrouped !== undefined)?.fixture.regrouped;
  if (stored !== undefined) return stored;
  // A book before version 9 did not store the choice, so the rounds of its tournaments must tell.
  if (known.length === 0) return followsTeams(standing);
  const renamed = known.filter(({ pair, round }) => round !== byPair.get(pair)?.round);
  // The source's own names may be the same as ours for the first days, which is all that a feed has offered.
  return (2 * renamed.length > known.length || isWanted) && followsTeams(standing);
}

/** Rounds that are days have gaps in each team's numbers. A team of a group of five sits out only one round. */
function followsTeams(inGroups: readonly Booked[]): boolean {
  const seats = inGroups.flatMap(({ sides, round }) =>
    sides.map((side) => ({ side, number: numberOf(round) })),
  );
  const teams = Array.from(Map.groupBy(seats, ({ side }) => side).values(), (own) =>
    own.map(({ number }) => number),
  );
  const withGaps = teams.filter((numbers) => Math.max(...numbers) - Math.min(...numbers) > numbers.length);
  return 2 * withGaps.length < teams.length;
}

/** The sides of a group may meet again in a knock-out stage. A row without a group or a round may be either match. */
function isGroupMatch(
  { isInGroup, match: { stage = "league", round } }: Listed,
  booked: Booked | undefined,
): boolean {
  return booked !== undefined && (isInGroup || (stage === "league" && round !== undefined));
}

/** A match that the book has keeps its round. Any other one follows the last round of its two teams. */
function roundsOf(listed: readonly Listed[], booked: readonly Booked[]) {
  const names = new Map<Listed, string>();
  const counterparts = new Map<Listed, Booked>();
  const bookedOf = (isInGroup: boolean) =>
    Map.groupBy(
      booked.filter((one) => one.isInGroup === isInGroup),
      ({ pair }) => pair,
    );
  const [inGroups, later] = [bookedOf(true), bookedOf(false)];
  const counterpartOf = (one: Listed): Booked | undefined => {
    const inGroup = inGroups.get(one.pair)?.at(-1);
    if (one.isInGroup || isGroupMatch(one, inGroup)) return inGroup;
    const same = [
      ...(later.get(one.pair) ?? []),
      ...(inGroups.get(one.pair) ?? []).filter(({ at }) => Math.abs(at - one.at) < DAY_MS),
    ];
    // The second leg of a tie has the same sides in the other order.
    return same.findLast(({ sides }) => sides[0] === one.sides[0]);
  };
  const added = listed.filter((one) => {
    const known = counterpartOf(one);
    if (known !== undefined) counterparts.set(one, known);
    // A row without a round leaves that of its fixture alone.
    if (known?.round !== undefined && one.round !== undefined) names.set(one, known.round);
    return known === undefined && (one.isInGroup || !one.match.hasUnknownSide);
  });
  const all = [...booked.filter(({ fixture }) => fixture.state !== "abandoned"), ...added].sort(
    (one, other) => one.at - other.at,
  );
  const lastRounds = new Map<string, number>();
  let groupRounds = 0;
  const nextOf = ({ sides, isInGroup }: Entry): number =>
    1 + Math.max(isInGroup ? 0 : groupRounds, ...sides.map((side) => lastRounds.get(side) ?? 0));
  const groupsEnd = all.findLast(({ isInGroup }) => isInGroup)?.at ?? Infinity;
  let isNumbering = true;
  for (const one of [
    ...all.filter(({ isInGroup }) => isInGroup),
    ...all.filter(({ isInGroup, at }) => !isInGroup && at > groupsEnd),
  ]) {
    const given = "fixture" in one ? numberOf(one.round) : 0;
    // An earlier import may have split a stage, and its numbers then mean something else.
    if (!one.isInGroup && given > 0 && given !== nextOf(one)) isNumbering = false;
    const number = given || nextOf(one);
    for (const side of one.sides) lastRounds.set(side, Math.max(number, lastRounds.get(side) ?? 0));
    if (one.isInGroup) groupRounds = Math.max(groupRounds, number);
    if ("fixture" in one) continue;
    const stage = one.isInGroup ? undefined : stageNameOf(one.round);
    if (stage !== undefined || isNumbering) names.set(one, stage ?? `Round ${number}`);
  }
  return { rounds: names, counterparts };
}

/** Whether the list only renames the book's rounds, or corrects the round of a match or two. */
function keepsRounds(
  rounds: ReadonlyMap<Listed, string>,
  counterparts: ReadonlyMap<Listed, Booked>,
  booked: readonly Booked[],
): boolean {
  const rows = [...rounds].map(([one, ours]) => ({ ours, theirs: one.round, known: counterparts.get(one) }));
  const changed = rows.filter(({ ours, theirs }) => ours !== theirs);
  const existing = new Set(booked.map(({ round }) => round));
  const isCorrection = ({ known, theirs }: (typeof rows)[number]) => known?.isInGroup && existing.has(theirs);
  if (changed.length <= CORRECTED_MAX && changed.every(isCorrection)) return true;
  // The rest of a stage may come in later lists, as `Quarter-final 2` or under another day's number.
  const maySplit = ({ ours, theirs, known }: (typeof rows)[number]): boolean =>
    theirs === undefined ||
    (known === undefined && Number(/\d+/.exec(theirs)?.[0] ?? numberOf(ours)) !== numberOf(ours));
  if (changed.some(maySplit)) return false;
  const listed = new Set(rows.map(({ known }) => known));
  const untouched = booked.filter((one) => !listed.has(one) && one.fixture.state !== "abandoned");
  const all = [...rows, ...untouched.map(({ round }) => ({ ours: round, theirs: round }))];
  const countOf = (roundOf: (row: (typeof all)[number]) => string | undefined) =>
    new Set(all.map(roundOf)).size;
  const both = countOf(({ ours, theirs }) => `${ours}\n${theirs}`);
  return countOf(({ ours }) => ours) === both && countOf(({ theirs }) => theirs) === both;
}

/** The book reports a match as the same, although its round changes. */
function takenInWords(changed: readonly (readonly [Listed, string])[]): string[] {
  const [row, name] = changed[0] ?? [];
  if (row === undefined) return [];
  return [
    `The list's rounds replace the book's. For example, ${nameOf(row.match)} goes from ${name} to ${row.round}.`,
  ];
}

function keptInWords(changed: readonly (readonly [Listed, string])[]): string[] {
  const overridden = changed.filter(([{ round }]) => round !== undefined);
  const [row, name] = overridden[0] ?? [];
  if (row === undefined) return [];
  const count = overridden.length === 1 ? "1 match keeps" : `${overridden.length} matches keep`;
  return [
    `${count} the tournament's rounds as the book has them, and not as the list names them. For example, ${nameOf(row.match)} is in ${name}, and not in ${row.round}.`,
  ];
}

/** A misspelt team adds a side to its group, which then lacks matches. */
function brokenGroupInWords(listed: readonly Listed[]): string[] {
  const meetings = meetingsOf(listed.filter(({ isInGroup }) => isInGroup).map(({ match }) => match));
  const groups = [...Map.groupBy(meetings, ({ match }) => match.group)];
  const [name, broken] = groups.find(([, group]) => roundRobinsOf(group) === 0) ?? [];
  if (broken === undefined || !groups.some(([, group]) => roundRobinsOf(group) === 1)) return [];
  const teams = [...new Set(broken.flatMap(({ match }) => match.participants))].sort();
  return [
    `The list keeps its own rounds, because the teams of group ${name} do not all meet once: ${teams.join(", ")}. Look for a misspelt team or a missing match.`,
  ];
}

/** Undefined if the label names a day, or nothing. */
function stageNameOf(label = ""): string | undefined {
  const isDay = stageIn(label) === "league" || /^(?:round|day)?\s*\d*$/i.test(label);
  return isDay ? undefined : label.replace(MATCH_NUMBER, "");
}

/** Whether the list's own names make the same rounds as these. */
function hasTheseRounds(listed: readonly Listed[], names: ReadonlyMap<Listed, string>): boolean {
  const rows = listed.filter(({ isInGroup, match }) => isInGroup || !match.hasUnknownSide);
  const countOf = (roundOf: (one: Listed) => string | undefined): number => new Set(rows.map(roundOf)).size;
  const ours = (one: Listed) => names.get(one) ?? one.round;
  const both = countOf((one) => `${one.round}\n${ours(one)}`);
  const isNamed = listed.every(({ round }) => round !== undefined);
  return isNamed && countOf(ours) === both && countOf(({ round }) => round) === both;
}

function numberOf(round = ""): number {
  return Number(OWN_NAME.exec(round)?.[1] ?? 0);
}
