// Teams and competitions as queries show them.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { seasonOf } from "../../markets/name-keys.ts";
import type { Sport } from "../../markets/sport.ts";
import { wordSearch } from "../../markets/word-search.ts";
import { type Page, pageOf, type PageQuery } from "../lists/paging.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { competitionIdOf, teamIdsOf } from "../fixtures/teams-of.ts";
import type { FixtureView } from "../matches/views.ts";
import { shortNameOf } from "./looks.ts";
import type { NameRecord, NamesTable } from "./names-table.ts";

/** A competition, under the first name that the book got for it. */
export interface CompetitionView {
  readonly id: number;
  readonly sport: Sport;
  readonly name: string;
  /** `women`, an age such as `u19`, `youth`, or `women` with one of the others. */
  readonly group?: string;
  /** Its other names. */
  readonly aliases?: readonly string[];
}

/** A team, under the first name that the book got for it. */
export interface TeamView extends CompetitionView {
  readonly shortName: string;
  readonly colours?: readonly string[];
  /** The competition in which it was parted from another team with its name. */
  readonly onlyIn?: number;
}

/** Says which teams or competitions to list. */
export interface NamesQuery extends PageQuery {
  readonly sport?: Sport;
  /** Name and aliases together must have all these words, whatever their case and accents. */
  readonly q?: string;
}

export function teamView({ teams }: BookState, team: NameRecord): TeamView {
  const { name, shortName = shortNameOf(name), colours, onlyIn } = team;
  return {
    ...namesView(teams, team),
    shortName,
    ...present("colours", colours),
    ...present("onlyIn", onlyIn),
  };
}

export function competitionView(
  { competitions }: BookState,
  id: number | undefined,
): CompetitionView | undefined {
  const row = competitions.mainOf(id);
  return row && namesView(competitions, row);
}

export function namesView(table: NamesTable, row: NameRecord): CompetitionView {
  const { id, sport, name, group } = row;
  const aliases = table.aliasesOf(row).map((alias) => alias.name);
  return { id, sport, name, ...(group !== "" && { group }), ...(aliases.length > 0 && { aliases }) };
}

/** What a fixture shows of its teams, its competition and its season. */
export function belongingView(
  state: BookState,
  fixture: FixtureRecord,
): Pick<FixtureView, "teams" | "competitionId" | "season"> {
  const ids = fixture.participants.length === 2 ? teamIdsOf(state, fixture) : [];
  const teams = ids.flatMap((id) => state.teams.mainOf(id) ?? []).map((team) => teamView(state, team));
  const competitionId = competitionIdOf(state, fixture);
  return {
    ...(teams.length === 2 && { teams }),
    ...(competitionId !== 0 && { competitionId }),
    season: seasonOf(fixture),
  };
}

/** Oldest first. */
export function namesPage<View extends CompetitionView>(
  { files }: BookState,
  table: NamesTable,
  query: NamesQuery,
  viewOf: (row: NameRecord) => View,
): Page<View> {
  const matches = wordSearch(query.q ?? "");
  const after = (id: number): number => (id < table.count ? id + 1 : 0);
  const view = (id: number): View | undefined => {
    const row = table.get(id) as NameRecord;
    if (row.sameAs !== undefined || (query.sport ?? row.sport) !== row.sport) return undefined;
    return matches([row, ...table.aliasesOf(row)].map(({ name }) => name)) ? viewOf(row) : undefined;
  };
  return pageOf(files, query, after(0), after, view, after);
}
