// Finds the matches of a team or competition. A fixture of more than two participants is not a match.

import { competitionKeyOf, teamKeyOf } from "../../markets/name-keys.ts";
import { sportOf } from "../../markets/sport.ts";
import type { FixtureRecord } from "./fixtures-table.ts";
import { fullKey, type NameRecord } from "./names-table.ts";

export class MatchesByName {
  /** The ids of fixtures, in ascending order. */
  readonly #lists = new Map<string, number[]>();

  /** The newest fixtures that have one of these names, at most `most` for each. */
  of(kind: "team" | "competition", names: readonly NameRecord[], most: number): Set<number> {
    return new Set(
      names.flatMap((name) => this.#lists.get(`${kind} ${fullKey(name.sport, name)}`)?.slice(-most) ?? []),
    );
  }

  replace(before: FixtureRecord | undefined, fixture: FixtureRecord): void {
    const { id, participants, competition, sport } = fixture;
    if (before?.participants === participants && before.competition === competition && before.sport === sport)
      return;
    for (const key of before === undefined ? [] : keysOf(before)) {
      const list = this.#lists.get(key) as number[];
      list.splice(list.lastIndexOf(id), 1);
      if (list.length === 0) this.#lists.delete(key);
    }
    for (const key of keysOf(fixture)) {
      const list = this.#lists.get(key) ?? [];
      list.splice(list.findLastIndex((other) => other < id) + 1, 0, id);
      this.#lists.set(key, list);
    }
  }
}

function keysOf(fixture: FixtureRecord): string[] {
  const { participants, competition } = fixture;
  if (participants.length !== 2) return [];
  const sport = sportOf(fixture);
  return [
    `competition ${fullKey(sport, competitionKeyOf(competition))}`,
    ...participants.map((name) => `team ${fullKey(sport, teamKeyOf(name, competition))}`),
  ];
}
