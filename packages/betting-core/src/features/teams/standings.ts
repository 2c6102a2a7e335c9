// The table of a league or of a group.

import { SPORT } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { NameRecord } from "./names-table.ts";
import { teamIdsOf } from "../fixtures/teams-of.ts";
import { outcomeOf } from "./match-outcome.ts";
import { type TeamView, teamView } from "./team-queries.ts";

/** One team in the standings. */
export interface StandingsRow {
  readonly team: TeamView;
  readonly won: number;
  readonly drawn: number;
  readonly lost: number;
  readonly scored: number;
  readonly conceded: number;
  /** It is absent in a sport that ranks its teams by wins. */
  readonly points?: number;
}

const TEAMS_MAX = 64;

/** Best first. It is empty with more than 64 teams. */
export function standingsOf(state: BookState, matches: readonly FixtureRecord[]): StandingsRow[] {
  const sums = new Map<number, Record<"won" | "drawn" | "lost" | "scored" | "conceded", number>>();
  for (const match of matches) {
    const ids = teamIdsOf(state, match);
    if (ids.includes(0) || ids[0] === ids[1]) continue;
    for (const [side, id] of ids.entries()) {
      const sum = sums.get(id) ?? { won: 0, drawn: 0, lost: 0, scored: 0, conceded: 0 };
      sums.set(id, sum);
      const outcome = outcomeOf(match, side);
      if (outcome === undefined) continue;
      sum[outcome.result]++;
      sum.scored += outcome.score?.[0] ?? 0;
      sum.conceded += outcome.score?.[1] ?? 0;
    }
    if (sums.size > TEAMS_MAX) return [];
  }
  const rows = [...sums].map(([id, sum]): StandingsRow => {
    const team = teamView(state, state.teams.get(id) as NameRecord);
    const { table } = SPORT[team.sport];
    return {
      team,
      ...sum,
      ...(table !== "byWins" && { points: table.win * sum.won + table.draw * sum.drawn }),
    };
  });
  return rows.sort(
    (one, other) =>
      (other.points ?? other.won - other.lost) - (one.points ?? one.won - one.lost) ||
      other.scored - other.conceded - (one.scored - one.conceded) ||
      other.scored - one.scored ||
      one.team.id - other.team.id,
  );
}
