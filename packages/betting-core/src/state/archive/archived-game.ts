// An archived game: its record, the bets that left it, and what its result paid.

import { gameOfStored, type StoredGame, storedGame } from "./snapshot-rows.ts";
import type { DepartureRecord } from "../tables/departures-table.ts";
import type { GameRecord } from "../tables/game-record.ts";

export interface ArchivedGame {
  readonly game: GameRecord;
  readonly paid: number;
  /** The game's departures, oldest first. */
  readonly departures: readonly DepartureRecord[];
  readonly byBet: ReadonlyMap<number, DepartureRecord>;
  /** Maps each replacement to the bet that it replaces. */
  readonly byReplacement: ReadonlyMap<number, number>;
}

export function encodeArchivedGame(
  game: GameRecord,
  paid: number,
  departures: readonly DepartureRecord[],
): string {
  return canonicalJson([storedGame(game), paid, departures]);
}

export function decodeArchivedGame(text: string): ArchivedGame {
  const [stored, paid, departures] = JSON.parse(text) as [StoredGame, number, DepartureRecord[]];
  return {
    game: gameOfStored(stored),
    paid,
    departures,
    byBet: new Map(departures.map((record) => [record.bet, record])),
    byReplacement: new Map(
      departures.flatMap(({ bet, replacedBy }) =>
        replacedBy === undefined ? [] : [[replacedBy, bet] as const],
      ),
    ),
  };
}

/** Writes JSON with sorted fields, because their order in memory depends on which program made the record. */
function canonicalJson(value: unknown): string {
  return JSON.stringify(value, (_name, field: unknown) =>
    typeof field === "object" && field !== null && !Array.isArray(field)
      ? Object.fromEntries(Object.entries(field).sort(([one], [other]) => (one < other ? -1 : 1)))
      : field,
  );
}
