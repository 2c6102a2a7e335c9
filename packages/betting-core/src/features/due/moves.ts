// The difference between what the book has posted for a single and what the single is due, as a list of moves.

import type { BookState } from "../../all-features/book-state.ts";
import { paidByRule, type PayoutRule, payoutRuleOf } from "../../kernel/settlement/payout-rule.ts";
import { isWithdrawn, standingStakeOf } from "../../kernel/games/standing.ts";
import { comesBack, type Move, priceOfMove, type SingleCashOut } from "../../kernel/bets/bet-history.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { VOID } from "../../kernel/games/game-result.ts";
import { dueOf } from "./due.ts";
import type { Facts } from "./facts.ts";
import { recordOfSingle, type SingleRecord } from "./read-single.ts";

/**
 * Returns the moves after which the book has posted what the bet is due. Stakes that come back are first. A result needs
 * no move, because its settlement pays whatever stands.
 *
 * @param record the bet's record as it is about to be
 */
export function movesDue(
  state: BookState,
  bet: number,
  facts: Facts,
  record: SingleRecord = recordOfSingle(state, bet),
): Move[] {
  const { isCancelled, prices } = dueOf(record, facts);
  const { stake, cashOuts } = record;
  const wasCancelled = state.departures.has(bet) && !state.departures.isSold(bet);
  // A non-runner returns the stake too, so a bet on one moves only for its cash-outs.
  const isOut = isWithdrawn(facts.gameOf(record.game), record.position);
  const willBeCancelled = isOut ? wasCancelled && prices.every((price) => price === null) : isCancelled;

  const moves: Move[] = [];
  let standing = standingStakeOf(state, bet);
  const move = (change: number, cashOut?: SingleCashOut): void => {
    moves.push({ bet, before: standing, after: standing + change, cashOut });
    standing += change;
  };
  const counts = ({ number }: SingleCashOut): boolean => prices[number] !== null;
  if (wasCancelled && !willBeCancelled) move(stake);
  for (const each of cashOuts) if (each.isPosted && !counts(each)) move(each.stake, each);
  for (const each of cashOuts) if (!each.isPosted && counts(each)) move(0 - each.stake, each);
  if (willBeCancelled && !wasCancelled) move(0 - stake);
  return moves;
}

/** What the owner gains by a move, with what the game's result pays on the stake that moves. */
export function gainOfMove(state: BookState, game: GameRecord, move: Move): number {
  const { bet, before, after } = move;
  const rule = presentRuleOf(state, game, bet);
  const price = comesBack(move) ? 0 - priceOfMove(move) : priceOfMove(move);
  return price + paidByRule(state, rule, bet, after) - paidByRule(state, rule, bet, before);
}

/** How the stake that stands on the bet's outcome is paid now. */
export function presentRuleOf({ bets }: BookState, game: GameRecord, bet: number): PayoutRule {
  const position = bets.outcome.get(bet);
  return payoutRuleOf(game, isWithdrawn(game, position) ? VOID : game.result, position);
}
