// All that the book knows of the strengths of a sport's teams: the ratings that were given, and the results.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import { type Sport, sportOf } from "../../markets/sport.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { namesOf } from "../teams/join-names.ts";
import { outcomeOf } from "../teams/match-outcome.ts";
import type { NameRecord } from "../teams/names-table.ts";
import { type CompetitionView, namesView } from "../teams/team-queries.ts";

/** A team with the rating that it was given. That counts its matches up to `at`. */
export interface RatedTeam extends CompetitionView {
  readonly rating?: { readonly points: number; readonly at: number };
}

/** A finished match, as its home side sees it. */
export interface KnownResult {
  readonly startsAt: UnixMillis;
  readonly competition: string;
  readonly teamIds: readonly number[];
  readonly score?: Score;
  readonly result: "won" | "drawn" | "lost";
  readonly neutral?: true;
}

/** What guessed prices are made from. */
export interface KnownResults {
  /** Those that have a rating, an alias or one of the results. */
  readonly teams: readonly RatedTeam[];
  /** Up to 5 000 of all competitions, newest first. */
  readonly results: readonly KnownResult[];
}

const RESULTS_MAX = 5_000;
/** Only so many of the newest fixtures and names are read, so that a large book answers as fast as a small one. */
const READ_MAX = 20_000;

export function knownResults(state: BookState, sport: Sport): KnownResults {
  const { teams } = state;
  const results = resultsOf(state, sport);
  const ids = new Set(results.flatMap(({ teamIds }) => teamIds));
  for (let id = Math.max(1, teams.count - READ_MAX); id <= teams.count; id++) {
    const row = teams.get(id) as NameRecord;
    if (row.sport === sport && (row.rating ?? row.sameAs) !== undefined) ids.add(row.sameAs ?? id);
  }
  const viewOf = (id: number): RatedTeam => {
    const team = teams.get(id) as NameRecord;
    const rating = namesOf(teams, team).find((name) => name.rating !== undefined)?.rating;
    return { ...namesView(teams, team), ...present("rating", rating) };
  };
  return { teams: [...ids].sort((one, other) => one - other).map(viewOf), results };
}

function resultsOf(state: BookState, sport: Sport): KnownResult[] {
  const order = state.fixtures.orders.byState.final;
  const results: KnownResult[] = [];
  let place = order.lastBefore({ startsAt: Number.POSITIVE_INFINITY, id: 0 });
  for (let read = 0; place !== undefined && read < READ_MAX && results.length < RESULTS_MAX; read++) {
    const match = state.fixtures.get(place.id) as FixtureRecord;
    place = order.lastBefore(place);
    const { startsAt, competition, participants, neutral } = match;
    if (sportOf(match) !== sport || participants.length !== 2) continue;
    const [teamIds, outcome] = [teamIdsOf(state, match), outcomeOf(match, 0)];
    if (outcome !== undefined && !teamIds.includes(0))
      results.push({ startsAt, competition, teamIds, ...outcome, ...present("neutral", neutral) });
  }
  return results;
}
