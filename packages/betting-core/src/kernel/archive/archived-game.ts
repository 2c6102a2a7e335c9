// An archived game: its record, the bets that left it, and what its result paid.

import { canonicalJson } from "../base/canonical-json.ts";
import { DepartureIndex } from "../bets/departure-index.ts";
import type { DepartureRecord } from "../bets/departures-table.ts";
import type { GameRecord } from "../games/game-record.ts";
import { gameOfStored, type StoredGame, storedGame } from "../snapshot/snapshot-rows.ts";

export interface ArchivedGame {
  readonly game: GameRecord;
  readonly paid: number;
  /** The game's departures, oldest first. */
  readonly departures: readonly DepartureRecord[];
  readonly index: DepartureIndex;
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
  const index = new DepartureIndex();
  for (const record of departures) index.add(record);
  return { game: gameOfStored(stored), paid, departures, index };
}
