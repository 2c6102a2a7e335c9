// The last results of a match's sides, and the tables and the bracket of its season. All come from the book's own results.

import type { BookState } from "../../all-features/book-state.ts";
import { append } from "../../kernel/base/append.ts";
import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import { seasonsOfStarts } from "../../markets/calendar.ts";
import { namedSeasonOf, seasonOf } from "../../markets/name-keys.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { competitionIdOf, teamIdsOf } from "../fixtures/teams-of.ts";
import { bracketOf, type BracketRound } from "./bracket.ts";
import { namesOf } from "./join-names.ts";
import { outcomeOf } from "./match-outcome.ts";
import { standingsOf, type StandingsRow } from "./standings.ts";
import { type TeamView, teamView } from "./team-queries.ts";

/** An earlier match, as one of its sides sees it. */
export interface LastResult {
  readonly fixtureId: number;
  readonly startsAt: UnixMillis;
  readonly opponent: TeamView;
  readonly isHome: boolean;
  readonly neutral?: true;
  /** The side's own goals are first. It is absent if the result names only the winner. */
  readonly score?: Score;
  readonly result: "won" | "drawn" | "lost";
}

/** The table of one group. */
export interface GroupStandings {
  readonly name: string;
  readonly standings: readonly StandingsRow[];
}

/** What a match's page shows of the past. */
export interface FormView {
  /** For each side, up to five results from before this match, newest first. */
  readonly lastResults: readonly (readonly LastResult[])[];
  /** The present table of the match's league or group, best first. It is empty without a result, and with more than 64 teams. */
  readonly standings: readonly StandingsRow[];
  /** The season by the competition's own calendar, if that is not the fixture's. */
  readonly season?: string;
  /** Up to 32 groups, in the order of their names. */
  readonly groups?: readonly GroupStandings[];
  /** The knock-out rounds, earliest first. */
  readonly bracket?: readonly BracketRound[];
}

const LAST_RESULTS = 5;
const GROUPS_MAX = 32;
/** Only so many of a name's newest matches are read, so that a query takes a few milliseconds. */
const READ_MAX = { team: 500, competition: 5_000 };

export function formView(state: BookState, fixture: FixtureRecord): FormView {
  if (fixture.participants.length !== 2) return { lastResults: [], standings: [] };
  return {
    lastResults: teamIdsOf(state, fixture).map((id) => lastResults(state, id, fixture.startsAt)),
    ...seasonView(state, fixture),
  };
}

function lastResults(state: BookState, teamId: number, before: number): LastResult[] {
  return matchesOf(state, "team", teamId)
    .filter(({ startsAt }) => startsAt < before)
    .sort((one, other) => other.startsAt - one.startsAt || other.id - one.id)
    .flatMap((match): LastResult[] => {
      const ids = teamIdsOf(state, match);
      const side = ids.indexOf(teamId);
      const [opponent, outcome] = [state.teams.mainOf(ids[1 - side]), outcomeOf(match, side)];
      if (side < 0 || opponent === undefined || outcome === undefined) return [];
      const { id: fixtureId, startsAt } = match;
      return [
        {
          fixtureId,
          startsAt,
          opponent: teamView(state, opponent),
          isHome: side === 0,
          ...present("neutral", match.neutral),
          ...outcome,
        },
      ];
    })
    .slice(0, LAST_RESULTS);
}

function seasonView(state: BookState, fixture: FixtureRecord): Omit<FormView, "lastResults"> {
  const all = matchesOf(state, "competition", competitionIdOf(state, fixture));
  const calendar = seasonsOfStarts(
    all.filter((match) => namedSeasonOf(match) === undefined).map(({ startsAt }) => startsAt),
  );
  const seasonIn = (match: FixtureRecord): string =>
    namedSeasonOf(match) ?? calendar.get(match.startsAt) ?? seasonOf(match);
  const season = seasonIn(fixture);
  const matches = all.filter((match) => seasonIn(match) === season && match.facts?.state !== "abandoned");
  const tables = new Map<string | undefined, FixtureRecord[]>();
  for (const match of matches.filter(countsForTable)) append(tables, match.group, match);
  const own = standingsOf(state, tables.get(fixture.group) ?? []);
  const groups = [...tables.keys()]
    .filter((name) => name !== undefined)
    .sort((one, other) => one.length - other.length || (one < other ? -1 : 1))
    .slice(0, GROUPS_MAX)
    .map((name) => ({ name, standings: standingsOf(state, tables.get(name) ?? []) }));
  const bracket = bracketOf(
    state,
    matches.filter((match) => !countsForTable(match)),
  );
  return {
    standings: own.some(({ won, drawn }) => won + drawn > 0) ? own : [],
    ...(season !== seasonOf(fixture) && { season }),
    ...(groups.length > 0 && { groups }),
    ...(bracket.length > 0 && { bracket }),
  };
}

function countsForTable({ stage = "league", tie }: FixtureRecord): boolean {
  return stage === "league" && tie === undefined;
}

function matchesOf(state: BookState, kind: "team" | "competition", id: number): FixtureRecord[] {
  const { fixtures } = state;
  const table = kind === "team" ? state.teams : state.competitions;
  const main = table.mainOf(id);
  const ids = fixtures.byName.of(kind, main === undefined ? [] : namesOf(table, main), READ_MAX[kind]);
  return [...ids].map((each) => fixtures.get(each) as FixtureRecord);
}
