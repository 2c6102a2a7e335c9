// Games and limits as the JSON texts of a snapshot. What follows from the rest (odds, caps, worst case) is left out.

import { emptyGame, type GameRecord, type Trading } from "../games/game-record.ts";
import { worstCaseOf } from "../games/risk.ts";

type Derived = "generation" | "prices" | "worstCase" | "unhashed";
/** These fields are left out when empty, as older formats lack them. */
type OptionalField = "reason" | "cashedOut" | "withdrawn" | "rulings" | "quotes";
/** Snapshots and segments have `trading` under the name `desk`. */
export type StoredGame = Omit<GameRecord, Derived | OptionalField | "trading"> &
  Partial<Pick<GameRecord, OptionalField>> & { readonly desk?: Trading };

export function encodeGameRow(game: GameRecord | undefined): string | undefined {
  return game === undefined ? undefined : JSON.stringify(storedGame(game));
}

export function storedGame(game: GameRecord): StoredGame {
  const { text, status, version, result, closedAt, settledAt, staked, liabilities, betCounts } = game;
  const { totalStaked, lastBet } = game;
  const sums = { staked, liabilities, betCounts, totalStaked, lastBet };
  const { reason, cashedOut, withdrawn, rulings, trading, quotes } = game;
  const rare = {
    ...(reason === null ? {} : { reason }),
    ...(cashedOut === null ? {} : { cashedOut }),
    ...(withdrawn.length === 0 ? {} : { withdrawn }),
    ...(rulings.length === 0 ? {} : { rulings }),
    ...(trading === null ? {} : { desk: trading }),
    ...(quotes === null ? {} : { quotes }),
  };
  return { text, status, version, result, closedAt, settledAt, ...sums, ...rare };
}

export function decodeGameRow(text: string): GameRecord {
  return gameOfStored(JSON.parse(text) as StoredGame);
}

export function gameOfStored({ desk, ...stored }: StoredGame): GameRecord {
  const game = Object.assign(emptyGame(stored.text, 0), stored, { trading: desk ?? null });
  game.worstCase = game.result === null ? worstCaseOf(game) : 0;
  return game;
}

/** A record with the number of its row. */
export function encodeNumberedRow(row: number, record: object | undefined): string | undefined {
  return record === undefined ? undefined : JSON.stringify([row, record]);
}
