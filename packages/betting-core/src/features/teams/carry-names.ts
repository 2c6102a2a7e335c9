// Gives the teams and the competition of a fixture their aliases and looks in its new sport too. They are copied, since a
// club of that name may really play the old sport.

import type { Sport } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { NamesTable } from "./names-table.ts";
import { competitionIdOf, teamIdsOf } from "../fixtures/teams-of.ts";

export function carryNames(state: BookState, old: FixtureRecord, sport: Sport): void {
  if (old.participants.length !== 2) return;
  for (const id of teamIdsOf(state, old)) copy(state.teams, id, sport);
  copy(state.competitions, competitionIdOf(state, old), sport);
}

/** A name that the sport has already stays as it is, so no two of its teams are joined. */
function copy(table: NamesTable, id: number, sport: Sport): void {
  const main = table.mainOf(id);
  if (main === undefined || table.find(sport, main) !== undefined) return;
  const added = table.add({ sport, name: main.name, key: main.key, group: main.group });
  if (added === undefined) return;
  table.put(added.id, amended(added, { shortName: main.shortName, colours: main.colours }));
  for (const { name, key, group } of table.aliasesOf(main)) {
    if (table.find(sport, { key, group }) === undefined)
      table.add({ sport, name, key, group, sameAs: added.id });
  }
}
