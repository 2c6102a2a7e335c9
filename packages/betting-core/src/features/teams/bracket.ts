// The knock-out rounds of a season, as far as the book has their matches.

import type { BookState } from "../../all-features/book-state.ts";
import { append } from "../../kernel/base/append.ts";
import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import { whoWentThrough } from "../competitions/knock-out.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { outcomeOf } from "./match-outcome.ts";
import type { NameRecord } from "./names-table.ts";
import { type TeamView, teamView } from "./team-queries.ts";

/** Two teams of which one goes through. */
export interface BracketTie {
  /** The home side of their first match is first. */
  readonly teams: readonly TeamView[];
  /** Oldest first. A score is in the order of `teams`, and includes extra time. */
  readonly matches: readonly {
    readonly fixtureId: number;
    readonly startsAt: UnixMillis;
    readonly score?: Score;
  }[];
  readonly through?: 1 | 2;
}

/** Ties whose winners meet in the next round stand next to each other. */
export interface BracketRound {
  readonly name?: string;
  readonly ties: readonly BracketTie[];
}

/** Enough for a cup from its last 128 on. */
const TIES_MAX = 128;

export function bracketOf(state: BookState, matches: readonly FixtureRecord[]): BracketRound[] {
  const meetings = new Map<string, FixtureRecord[]>();
  for (const match of matches.toSorted((one, other) => one.startsAt - other.startsAt || one.id - other.id)) {
    const ids = teamIdsOf(state, match).sort((one, other) => one - other);
    const key = `${ids.join()} ${match.tie?.ref ?? (match.stage === "knockOut" ? match.id : "")}`;
    if (!ids.includes(0)) append(meetings, key, match);
  }
  // Without a name, a round is told by the number of ties that have led to it.
  const depths = new Map<number, number>();
  const rounds = new Map<string | number, BracketTie[]>();
  for (const meeting of [...meetings.values()].slice(-TIES_MAX)) {
    const tie = tieOf(state, meeting);
    const depth = 1 + Math.max(...tie.teams.map(({ id }) => depths.get(id) ?? 0));
    for (const { id } of tie.teams) depths.set(id, depth);
    append(rounds, meeting[0]?.round ?? depth, tie);
  }
  const later: number[] = [];
  const placeOf = ({ teams, through = 1 }: BracketTie): number => {
    const place = later.indexOf((teams[through - 1] as TeamView).id);
    return place < 0 ? later.length : place;
  };
  for (const ties of [...rounds.values()].toReversed()) {
    ties.sort((one, other) => placeOf(one) - placeOf(other));
    later.unshift(...ties.flatMap(({ teams }) => teams.map(({ id }) => id)));
  }
  return Array.from(rounds, ([name, ties]) => (typeof name === "string" ? { name, ties } : { ties }));
}

function tieOf(state: BookState, meeting: readonly FixtureRecord[]): BracketTie {
  const first = meeting[0] as FixtureRecord;
  const ids = teamIdsOf(state, first);
  const scoreOf = (match: FixtureRecord) =>
    outcomeOf(match, teamIdsOf(state, match).indexOf(ids[0] as number))?.score;
  return {
    teams: ids.map((id) => teamView(state, state.teams.get(id) as NameRecord)),
    matches: meeting.map((match) => ({
      fixtureId: match.id,
      startsAt: match.startsAt,
      ...present("score", scoreOf(match)),
    })),
    ...present("through", whoWentThrough(state, first)),
  };
}
