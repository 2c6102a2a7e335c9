// Which participants two fixtures have in common: those with equal names, and those of one team.

import { foldAlike } from "../../markets/word-search.ts";
import type { BookState } from "../book-state.ts";
import type { FixtureRecord } from "./fixtures-table.ts";
import { teamIdsOf } from "./teams-of.ts";

/** The participants of a fixture. One without a team has the id 0. */
export interface Sides {
  readonly names: readonly string[];
  readonly teams: readonly number[];
}

/** Fixtures are never changed in place, so each one's names are folded once. */
const foldedNames = new WeakMap<FixtureRecord, readonly string[]>();

export function sidesOf(state: BookState, fixture: FixtureRecord): Sides {
  const names = foldedNames.get(fixture) ?? fixture.participants.map(foldAlike);
  foldedNames.set(fixture, names);
  return { names, teams: teamIdsOf(state, fixture) };
}

/** For each of one fixture's participants, its position in the other from 0 on, or -1. */
export function positionsIn({ names, teams }: Sides, other: Sides): number[] {
  return names.map((name, place) => {
    const [named, team = 0] = [other.names.indexOf(name), teams[place]];
    return named >= 0 || team === 0 ? named : other.teams.indexOf(team);
  });
}

/** Whether two matches have the same sides, and which way round. */
export function sidesOrder(
  state: BookState,
  one: FixtureRecord,
  other: FixtureRecord,
): "same" | "swapped" | undefined {
  const positions = positionsIn(sidesOf(state, one), sidesOf(state, other)).join();
  return positions === "0,1" ? "same" : positions === "1,0" ? "swapped" : undefined;
}
