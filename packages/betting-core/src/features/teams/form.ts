// The last results of a match's sides, and the standings of its competition. Both come from the book's own results.

import type { UnixMillis } from "../../base/units.ts";
import type { Score } from "../../markets/facts.ts";
import { seasonOf } from "../../markets/name-keys.ts";
import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../state/book-state.ts";
import type { FixtureRecord } from "../../state/tables/fixtures-table.ts";
import type { NameRecord } from "../../state/tables/names-table.ts";
import { competitionIdOf, teamIdsOf } from "../../state/tables/teams-of.ts";
import { namesOf } from "./join-names.ts";
import { type TeamView, teamView } from "./team-queries.ts";

/** An earlier match, as one of its sides sees it. */
export interface LastResult {
  readonly fixtureId: number;
  readonly startsAt: UnixMillis;
  readonly opponent: TeamView;
  readonly isHome: boolean;
  /** The side's own goals are first. It is absent if the result names only the winner. */
  readonly score?: Score;
  readonly result: "won" | "drawn" | "lost";
}

/** One team in the standings. */
export interface StandingsRow {
  readonly team: TeamView;
  readonly won: number;
  readonly drawn: number;
  readonly lost: number;
  readonly scored: number;
  readonly conceded: number;
  /** Only football has points: three for a win, and one for a draw. */
  readonly points?: number;
}

/** What a match's page shows of the past. */
export interface FormView {
  /** For each side, up to five results from before this match, newest first. */
  readonly lastResults: readonly (readonly LastResult[])[];
  /** The season's table as it is now, best first. It is empty without a result, and with more than 64 teams. */
  readonly standings: readonly StandingsRow[];
}

const LAST_RESULTS = 5;
const TEAMS_MAX = 64;
/** Only so many of a name's newest matches are read, so that a query takes a few milliseconds. */
const READ_MAX = { team: 500, competition: 5_000 };

export function formView(state: BookState, fixture: FixtureRecord): FormView {
  if (fixture.participants.length !== 2) return { lastResults: [], standings: [] };
  return {
    lastResults: teamIdsOf(state, fixture).map((id) => lastResults(state, id, fixture.startsAt)),
    standings: standings(state, fixture),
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
      return [{ fixtureId, startsAt, opponent: teamView(state, opponent), isHome: side === 0, ...outcome }];
    })
    .slice(0, LAST_RESULTS);
}

function standings(state: BookState, fixture: FixtureRecord): StandingsRow[] {
  const season = seasonOf(fixture);
  const sums = new Map<number, Record<"won" | "drawn" | "lost" | "scored" | "conceded", number>>();
  let hasResult = false;
  for (const match of matchesOf(state, "competition", competitionIdOf(state, fixture))) {
    const ids =
      seasonOf(match) === season && match.facts?.state !== "abandoned" ? teamIdsOf(state, match) : [];
    if (ids.includes(0) || ids[0] === ids[1]) continue;
    for (const [side, id] of ids.entries()) {
      const sum = sums.get(id) ?? { won: 0, drawn: 0, lost: 0, scored: 0, conceded: 0 };
      sums.set(id, sum);
      const outcome = outcomeOf(match, side);
      if (outcome === undefined) continue;
      hasResult = true;
      sum[outcome.result]++;
      sum.scored += outcome.score?.[0] ?? 0;
      sum.conceded += outcome.score?.[1] ?? 0;
    }
    if (sums.size > TEAMS_MAX) return [];
  }
  const rows = [...(hasResult ? sums : [])].map(([id, sum]): StandingsRow => {
    const team = teamView(state, state.teams.get(id) as NameRecord);
    return { team, ...sum, ...(team.sport === "football" && { points: 3 * sum.won + sum.drawn }) };
  });
  return rows.sort(
    (one, other) =>
      (other.points ?? other.won - other.lost) - (one.points ?? one.won - one.lost) ||
      other.scored - other.conceded - (one.scored - one.conceded) ||
      other.scored - one.scored ||
      one.team.id - other.team.id,
  );
}

function matchesOf(state: BookState, kind: "team" | "competition", id: number): FixtureRecord[] {
  const { fixtures } = state;
  const table = kind === "team" ? state.teams : state.competitions;
  const main = table.mainOf(id);
  const ids = fixtures.byName.of(kind, main === undefined ? [] : namesOf(table, main), READ_MAX[kind]);
  return [...ids].map((each) => fixtures.get(each) as FixtureRecord);
}

/** In football a match that a shoot-out decides is a draw. In other sports the winner has won. */
function outcomeOf(match: FixtureRecord, side: number): Pick<LastResult, "score" | "result"> | undefined {
  if (match.facts?.state !== "final") return undefined;
  const { sets, scoreAfterOvertime, score: regular, winner } = match.facts;
  const goals = sets ?? scoreAfterOvertime ?? regular;
  const byWinner = winner === side + 1 ? "won" : "lost";
  if (goals === undefined) return winner === undefined ? undefined : { result: byWinner };
  const score: Score = side === 0 ? goals : [goals[1], goals[0]];
  if (score[0] !== score[1]) return { score, result: score[0] > score[1] ? "won" : "lost" };
  return { score, result: winner === undefined || sportOf(match) === "football" ? "drawn" : byWinner };
}
