// Where the purses of a balance meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { BalanceHold, BetFollower } from "../../kernel/hooks.ts";
import type { PendingSettlement } from "../../kernel/settlement/pending-settlements.ts";
import { withdrawableIn } from "./account-view.ts";
import { reviewerOf, waitingOf } from "./older-gain-rules/review-wins.ts";
import { concernsPurses, noteStake, splitOf } from "./purses.ts";

/** Storing an unusual gain can take as long as writing so many bets. */
const BETS_PER_GAIN = 32;

export const UNAPPROVED_GAINS: BalanceHold<BookState> = { shownAs: "unapproved", amountOf: waitingOf };

export function stakeFromPurses(state: BookState, account: number, game: GameRecord, stake: number): void {
  if (concernsPurses(state, account, stake))
    noteStake(state, account, { bet: state.bets.count + 1, game: game.text.id }, stake);
}

export function limitToOwnPurse(state: BookState, account: number): number {
  return account === 0
    ? Number.POSITIVE_INFINITY
    : withdrawableIn(state, account, splitOf(state, account, state.at).own, state.at);
}

export function reviewSettledWins(state: BookState, settlement: PendingSettlement): BetFollower | undefined {
  const review = reviewerOf(state, settlement);
  return (
    review && ((bet, _account, _rows, isCredited) => (!isCredited && review(bet) ? BETS_PER_GAIN - 1 : 0))
  );
}
