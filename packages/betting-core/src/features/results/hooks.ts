// Where the sums of results meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { BetFollower } from "../../kernel/hooks.ts";
import type { PendingSettlement } from "../../kernel/settlement/pending-settlements.ts";
import { noteMoney, noteMoneyOfBet } from "./count-in-season.ts";
import { countSingle, decidedAtOf, resultChangeOf } from "./count-result.ts";

export const MERGE_OLD_RESULTS: TickWork<BookState> = {
  isDue: ({ results }) => results.mergingDay !== undefined,
  run: ({ results }) => results.mergeSlice(),
};

export function offsetEarlierSeason(
  state: BookState,
  account: number,
  cause: number,
  reference: number,
  amount: number,
): void {
  if (state.seasons.count > 1) noteMoney(state, account, cause, reference, amount);
}

export function countSettledBets(state: BookState, settlement: PendingSettlement): BetFollower {
  const game = state.games.get(settlement.game) as GameRecord;
  const decidedAt = decidedAtOf(game);
  return (bet, account, rows) => {
    const change = resultChangeOf(state, settlement, bet, rows);
    if (change !== undefined && decidedAt !== undefined) countSingle(state, decidedAt, bet, game, change);
    for (const { gain } of rows) noteMoneyOfBet(state, account, bet, gain);
    return 0;
  };
}
