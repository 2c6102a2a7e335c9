// A sale and a withdrawal change the sums of a game. The command and a replay of the odds both do it here.

import type { BookState } from "../book-state.ts";
import type { GameRecord, Withdrawal } from "../tables/game-record.ts";
import { liabilityOf } from "./payout-rule.ts";
import { standingOn } from "./standing.ts";

/** Adds a hedge to the game's sums, and marks it and its bet as sold. */
export function addHedge(state: BookState, game: GameRecord, bet: number, hedge: readonly number[]): void {
  const own = state.bets.outcome.get(bet);
  const stake = state.bets.stake.get(bet);
  const payout = liabilityOf(state, game, bet);
  const before = game.cashedOut;
  for (const [position, added] of hedge.entries()) {
    game.staked[position] = (game.staked[position] as number) + added;
    game.totalStaked += added;
    // The bet's own outcome has the payout already. Withdrawn outcomes get it too, because `promised` counts for all.
    if (position !== own) game.liabilities[position] = (game.liabilities[position] as number) + payout;
  }
  game.cashedOut = {
    staked: hedge.map((added, position) => {
      return (before?.staked[position] ?? 0) + added + (position === own ? stake : 0);
    }),
    promised: (before?.promised ?? 0) + payout,
  };
}

/** Marks an outcome as withdrawn, and takes its standing bets out of the game's sums. */
export function takeOutcomeOut(game: GameRecord, withdrawal: Withdrawal): void {
  const { outcome } = withdrawal;
  const refunded = standingOn(game, outcome);
  game.staked[outcome] = (game.staked[outcome] as number) - refunded;
  game.totalStaked -= refunded;
  game.liabilities[outcome] = game.cashedOut?.promised ?? 0;
  game.betCounts[outcome] = 0;
  game.withdrawn = [...game.withdrawn, withdrawal];
}
