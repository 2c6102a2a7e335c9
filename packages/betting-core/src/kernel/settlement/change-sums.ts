// The moves of singles and withdrawals change the sums of a game. The commands and a replay of the odds both do it here.

import { comesBack, type Move, moveIn, stakeOfMove } from "../bets/bet-history.ts";
import type { CashOutRecord } from "../bets/departures-table.ts";
import { copyGame, countBet, type GameRecord, type Withdrawal } from "../games/game-record.ts";
import { isWithdrawn, standingOn } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import { liabilityOf } from "./payout-rule.ts";

/** Counts the stake that stands after a move in place of the one before it. A withdrawn outcome has no standing bets. */
export function countMove(state: KernelState, game: GameRecord, move: Move<CashOutRecord>): void {
  const { bet, before, after, cashOut } = move;
  const position = state.bets.outcome.get(bet);
  if (!isWithdrawn(game, position)) {
    if (before > 0) countBet(game, position, before, liabilityOf(state, game, bet, before), -1);
    if (after > 0) countBet(game, position, after, liabilityOf(state, game, bet, after), 1);
  }
  if (cashOut !== undefined) countSale(game, position, stakeOfMove(move), cashOut, comesBack(move) ? -1 : 1);
}

/** Returns a copy of the game with the sums that the moves would leave. */
export function gameAfterMoves(
  state: KernelState,
  game: GameRecord,
  moves: readonly Move<CashOutRecord>[],
): GameRecord {
  const after = copyGame(game, game.generation);
  for (const move of moves) countMove(state, after, move);
  return after;
}

/** Returns the game with the sums that it had when it got its first result. */
export function gameAsTraded(state: KernelState, game: GameRecord): GameRecord {
  const late = state.departures.ofGame(game.text.id).filter((record) => record.late);
  const moves = late.flatMap((record) => moveIn(record, state.bets.stake.get(record.bet)) ?? []);
  const back = moves.reverse().map((move) => ({ ...move, before: move.after, after: move.before }));
  return gameAfterMoves(state, game, back);
}

/**
 * Adds a sale to the game's sums, or with a sign of −1 takes it out. It keeps the stakes of the bet and its hedge, and
 * pays the price and the hedge on every result. So the house's result on each outcome moves by the stake less the price.
 */
function countSale(
  game: GameRecord,
  own: number,
  sold: number,
  { price, hedge }: CashOutRecord,
  sign: 1 | -1,
): void {
  const promise = sign * hedge.reduce((sum, stake) => sum + stake, price);
  const before = game.cashedOut;
  const staked = hedge.map((stake, position) => {
    const added = sign * (stake + (position === own ? sold : 0));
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
