// A sale, its undoing and a withdrawal change the sums of a game. The command and a replay of the odds both do it here.

import type { BookState } from "../book-state.ts";
import type { CashOutRecord } from "../tables/departures-table.ts";
import { countBet, type GameRecord, type Withdrawal } from "../tables/game-record.ts";
import { standingLiabilityOf, liabilityOf } from "./payout-rule.ts";
import { isWithdrawn, standingOn } from "./standing.ts";

/** Takes a standing bet out of the game's sums, and puts its sale in its place. */
export function countSold(state: BookState, game: GameRecord, bet: number, sale: CashOutRecord): void {
  const { outcome, stake } = state.bets;
  countBet(game, outcome.get(bet), stake.get(bet), liabilityOf(state, game, bet), -1);
  countSale(state, game, bet, sale, 1);
}

/** Takes a sale out of the game's sums, and puts its bet back, unless its outcome was withdrawn meanwhile. */
export function countUnsold(state: BookState, game: GameRecord, bet: number, sale: CashOutRecord): void {
  const position = state.bets.outcome.get(bet);
  countSale(state, game, bet, sale, -1);
  if (!isWithdrawn(game, position))
    countBet(game, position, state.bets.stake.get(bet), standingLiabilityOf(state, game, bet), 1);
}

/**
 * Adds a sale to the game's sums, or with a sign of −1 takes it out. It keeps the stakes of the bet and its hedge, and
 * pays the price and the hedge on every result. So the house's result on each outcome moves by the stake less the price.
 */
function countSale(
  { bets }: BookState,
  game: GameRecord,
  bet: number,
  { price, hedge }: CashOutRecord,
  sign: 1 | -1,
): void {
  const own = bets.outcome.get(bet);
  const promise = sign * hedge.reduce((sum, stake) => sum + stake, price);
  const before = game.cashedOut;
  const staked = hedge.map((stake, position) => {
    const added = sign * (stake + (position === own ? bets.stake.get(bet) : 0));
    game.staked[position] = (game.staked[position] as number) + added;
    game.totalStaked += added;
    // Withdrawn outcomes get the promise too, because `promised` counts for all.
    game.liabilities[position] = (game.liabilities[position] as number) + promise;
    return (before?.staked[position] ?? 0) + added;
  });
  game.cashedOut = { staked, promised: (before?.promised ?? 0) + promise };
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
