// What one customer holds on each answer of a question. It is derived from their bets, and never stored.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { isWithdrawn, postedCashOutsOf, standingStakeOf } from "../../kernel/games/standing.ts";
import { ownBetsOn } from "../../kernel/settlement/own-bets.ts";
import { liabilityOf } from "../../kernel/settlement/payout-rule.ts";

export interface Holding {
  /** The bets that still have a stake, newest first. */
  readonly bets: number[];
  /** The stake that is left, and what it pays if the answer wins. */
  stake: number;
  payout: number;
}

/** Returns one holding for each outcome. It reads the account's ledger rows or the game's bets, whichever are fewer. */
export function holdingsOf(state: BookState, account: number, game: GameRecord): Holding[] {
  const holdings = game.staked.map((): Holding => ({ bets: [], stake: 0, payout: 0 }));
  for (const bet of betsOf(state, account, game)) {
    const position = state.bets.outcome.get(bet);
    const stake = standingStakeOf(state, bet);
    if (stake === 0 || isWithdrawn(game, position)) continue;
    const holding = holdings[position]!;
    holding.bets.push(bet);
    holding.stake += stake;
    holding.payout += liabilityOf(state, game, bet, stake);
  }
  return holdings;
}

/** Returns what the account's sales on each outcome have gained or lost, and undefined for one without a sale. */
export function saleGainsOf(state: BookState, account: number, game: GameRecord): (number | undefined)[] {
  const gains: (number | undefined)[] = [];
  if (game.cashedOut === null) return gains;
  for (const bet of betsOf(state, account, game)) {
    const position = state.bets.outcome.get(bet);
    for (const { price, stake } of postedCashOutsOf(state, bet))
      gains[position] = (gains[position] ?? 0) + price - stake;
  }
  return gains;
}

function betsOf(state: BookState, account: number, { text, lastBet }: GameRecord): Iterable<number> {
  if (account === 0 || lastBet === 0) return [];
  const { accounts, order } = state;
  return ownBetsOn(state, account, text.id, order.firstOf(text.id), accounts.lastPosting.get(account));
}
