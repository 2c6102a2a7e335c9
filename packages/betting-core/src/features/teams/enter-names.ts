// Teams and competitions come into being from the names that fixtures bring.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { doTask } from "../../kernel/apply/failed-work.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { competitionKeyOf, type NameKey, teamKeyOf } from "../../markets/name-keys.ts";
import { isOnlyPlaceholder, isPlaceholder } from "../../markets/placeholders.ts";
import { type Sport, sportOf } from "../../markets/sport.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { hasSport, teamIdsOf } from "../fixtures/teams-of.ts";
import { ALIASES_MAX, type NamesTable } from "./names-table.ts";

/** What an import knows of one side. */
export interface TeamHint {
  /** If the side's name is new to the book, it becomes an alias of this team. A known name keeps its team. */
  readonly id?: number;
  /** A team that has a short name keeps it. */
  readonly shortName?: string;
}

/** The names of an import, which a fixture with bets does not take over. */
interface Imported {
  readonly competition: string;
  readonly participants: readonly string[];
  readonly teams?: readonly TeamHint[];
  readonly competitionId?: number;
}

/** A raised book enters the names of so many fixtures in one tick, which takes a few milliseconds. */
const FIXTURES_PER_TICK = 100;

/** Enters the names of a fixture that is new or has changed. */
export function enterNames(state: BookState, fixtureId: number, imported?: Imported): void {
  if (state.version < SINCE.teams) return;
  const fixture = state.fixtures.get(fixtureId) as FixtureRecord;
  if (imported !== undefined) learnAliases(state, sportOf(fixture), imported);
  enter(state, fixture, imported?.teams);
  if (fixtureId === namedUpTo(state) + 1) state.namedFixtures.put(1, { upTo: fixtureId });
}

/** Whether the book has fixtures from before it was raised whose names are not entered yet. */
export function hasOldNames(state: BookState): boolean {
  return state.version >= SINCE.teams && namedUpTo(state) < state.fixtures.count;
}

export function enterOldNames(state: BookState): void {
  if (!hasOldNames(state)) return;
  const { fixtures } = state;
  const upTo = Math.min(fixtures.count, namedUpTo(state) + FIXTURES_PER_TICK);
  for (let id = namedUpTo(state) + 1; id <= upTo; id++) enter(state, fixtures.get(id) as FixtureRecord);
  state.namedFixtures.put(1, { upTo });
}

function namedUpTo({ namedFixtures }: BookState): number {
  return namedFixtures.get(1)?.upTo ?? 0;
}

function enter(state: BookState, fixture: FixtureRecord, hints: readonly TeamHint[] = []): void {
  const { teams, competitions } = state;
  const { competition, participants } = fixture;
  const sport = sportOf(fixture);
  if (hasSport(fixture)) addIfNew(competitions, sport, competition, competitionKeyOf(competition));
  // The runners of a race would fill the table, and have no matches to show.
  if (participants.length !== 2) return;
  const isUnknown = fixture.stage === "league" ? isOnlyPlaceholder : isPlaceholder;
  for (const name of participants.filter((each) => !isUnknown(each)))
    addIfNew(teams, sport, name, teamKeyOf(name, competition));
  for (const [side, id] of teamIdsOf(state, fixture).entries()) {
    const team = teams.mainOf(id);
    if (team === undefined) continue;
    const kit = fixture.colours?.[side] ?? [];
    const { shortName = hints[side]?.shortName, colours = kit.length > 0 ? kit : undefined } = team;
    teams.put(id, amended(team, { shortName, colours }));
  }
}

/** An import never joins two teams that the book has, because that changes whom a result pays. */
function learnAliases(state: BookState, sport: Sport, imported: Imported): void {
  const { teams, competitions } = state;
  const { competition, participants, competitionId } = imported;
  addAlias(competitions, competitionId, sport, competition, competitionKeyOf(competition));
  for (const [side, { id }] of imported.teams?.entries() ?? []) {
    const name = participants[side] as string;
    const opponent = teamIdsOf(state, { competition, participants, sport })[1 - side];
    if (teams.mainOf(id)?.id !== opponent) addAlias(teams, id, sport, name, teamKeyOf(name, competition));
  }
}

function addAlias(table: NamesTable, id: number | undefined, sport: Sport, name: string, key: NameKey): void {
  const main = table.mainOf(id);
  const fits = main?.sport === sport && main.group === key.group;
  if (fits && table.find(sport, key) === undefined && table.aliasesOf(main).length < ALIASES_MAX)
    table.add({ sport, name, ...key, sameAs: main.id });
}

function addIfNew(table: NamesTable, sport: Sport, name: string, key: NameKey): void {
  if (table.find(sport, key) === undefined) table.add({ sport, name, ...key });
}

export const ENTER_OLD_NAMES: TickWork<BookState> = {
  isDue: (state) => hasOldNames(state) && !state.freezes.hasTask("teams"),
  run(state) {
    if (hasOldNames(state)) doTask(state, "teams", () => enterOldNames(state));
  },
};
