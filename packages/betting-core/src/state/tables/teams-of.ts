// The teams and the competition of a fixture. They are looked up from its names, so they follow every join and parting.

import { competitionKeyOf, teamKeyOf } from "../../markets/name-keys.ts";
import { type Sport, sportOf, SPORTS } from "../../markets/sport.ts";
import type { BookState } from "../book-state.ts";
import type { FixtureRecord } from "./fixtures-table.ts";
import type { NameRecord } from "./names-table.ts";

type Tables = Pick<BookState, "teams" | "competitions">;
type Names = Pick<FixtureRecord, "competition" | "participants" | "sport">;

/** The team of each participant, or 0. The runners of an outright have the teams that matches have brought. */
export function teamIdsOf(state: Tables, fixture: Names): number[] {
  const { teams, competitions } = state;
  const competition = competitionOf(state, fixture);
  const sports = competition === undefined ? sportsOf(fixture) : [competition.sport];
  const isHere = ({ onlyIn }: NameRecord): boolean => competitions.mainOf(onlyIn) === competition;
  return fixture.participants.map((name) => {
    const key = teamKeyOf(name, fixture.competition);
    const rows = sports.flatMap((sport) => teams.named(sport, key));
    const row = rows.find(isHere) ?? rows[0];
    return row?.sameAs ?? row?.id ?? 0;
  });
}

/** The fixture's competition, or 0. */
export function competitionIdOf(state: Tables, fixture: Names): number {
  return competitionOf(state, fixture)?.id ?? 0;
}

/** An outright often names no sport, so it takes that of the matches with its names. */
export function hasSport(fixture: Names): boolean {
  return fixture.participants.length === 2 || sportOf(fixture) !== "other";
}

function competitionOf({ competitions }: Tables, fixture: Names): NameRecord | undefined {
  const key = competitionKeyOf(fixture.competition);
  const [row] = sportsOf(fixture).flatMap((sport) => competitions.find(sport, key) ?? []);
  return competitions.mainOf(row?.id);
}

function sportsOf(fixture: Names): readonly Sport[] {
  return hasSport(fixture) ? [sportOf(fixture)] : SPORTS;
}
