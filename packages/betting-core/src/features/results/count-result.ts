// Counts decided bets into the sums by day. A bet belongs to the day of its first result, and so do its corrections.

import { BET } from "../../kernel/base/codes.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import type { PendingSettlement } from "../../kernel/settlement/pending-settlements.ts";
import type { OwedRow } from "../../kernel/settlement/settlement.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { countInSeason, seasonOfBet } from "./count-in-season.ts";
import { MERGED_ROWS_MAX, type ResultSums } from "./results-table.ts";

/** These two stand in for a fixture's id: one for all games without a fixture, and one for all multiples. */
export const NO_MATCH = 0;
export const ALL_MULTIPLES = -1;

export function dayOf(at: number): number {
  return Math.floor(at / 86_400_000);
}

export function matchOf({ trading }: GameRecord): number {
  return trading?.fixture ?? NO_MATCH;
}

/** Returns when the game's bets got their first result, or undefined if they have none or got it before version 3. */
export function decidedAtOf({ rulings }: GameRecord): number | undefined {
  return rulings.find(({ before, after }) => before === null && after.type !== "withdrawn")?.at;
}

/** Adds a change to the sums of the day of `decidedAt`. @param change signed differences */
export function countResult(
  state: BookState,
  decidedAt: number,
  account: number,
  match: number,
  change: ResultSums,
): void {
  const rowsMax = state.version >= SINCE.pacedMerge ? MERGED_ROWS_MAX : Number.POSITIVE_INFINITY;
  if (state.version >= SINCE.resultSums)
    state.results.add(dayOf(decidedAt), account, match, change, state.rules?.table === true, rowsMax);
}

/** Works like `countResult`, and also adds to the sums of the single's season, and of its question's competition. */
export function countSingle(
  state: BookState,
  decidedAt: number,
  bet: number,
  game: GameRecord,
  change: ResultSums,
): void {
  const account = state.ownerOf(bet);
  countDecided(state, decidedAt, account, seasonOfBet(state, bet), matchOf(game), change);
  const group = state.questionRefs.groupOf(state.questionRefs.get(game.text.id)?.competition);
  if (group !== undefined) state.competitionSums.addToGroup(group, account, change);
}

/** Works like `countResult`, and also adds to the sums of that season. A book without seasons has the season 0. */
export function countDecided(
  state: BookState,
  decidedAt: number,
  account: number,
  season: number,
  match: number,
  change: ResultSums,
): void {
  countResult(state, decidedAt, account, match, change);
  if (season > 1 || (season === 1 && decidedAt >= state.seasons.get(1)!.startedAt))
    countInSeason(state, season, account, match, change);
}

/** Returns what the ledger rows that a settlement gives to one bet change in the sums. */
export function resultChangeOf(
  state: BookState,
  { effects, index }: PendingSettlement,
  bet: number,
  rows: readonly OwedRow[],
): ResultSums | undefined {
  const effect = effects[state.bets.outcome.get(bet)];
  if (effect === undefined || rows.length === 0) return undefined;
  let result = 0;
  let released = 0;
  for (const row of rows) {
    result += row.gain - row.released;
    released += row.released;
  }
  const more = countOf(effect.after.status) - countOf(effect.before.status);
  return more === 0 && result === 0
    ? undefined
    : { result, staked: more * (released || standingStakeOf(state, bet, index)), bets: more, sold: 0 };
}

export function countOf(status: number): number {
  return status === BET.won || status === BET.lost ? 1 : 0;
}
