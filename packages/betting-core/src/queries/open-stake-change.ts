// A ledger row stores the balance, but not the open stake. This reads its change from the row's bet.

import { CAUSE, multipleCauseOf } from "../kernel/base/codes.ts";
import type { Posting } from "../kernel/archive/segment-layout.ts";
import type { BookState } from "../all-features/book-state.ts";
import { moveIn, stakeOfMove, standingIn } from "../kernel/bets/bet-history.ts";

/** What a written row has added to its account's open stake. It is negative for a row that ends a bet. */
export function openStakeChangeOf(state: BookState, row: number, posting: Posting): number {
  const { bets, departures, multiples } = state;
  const { cause, game, reference: id, index, amount } = posting;
  if (cause === CAUSE.stake || cause === CAUSE.multipleStake || cause === CAUSE.subsidy) return 0 - amount;
  if (cause === CAUSE.subsidyReturn) return 0 - state.subsidies.get(id)!.amount;
  const ofMultiple = multipleCauseOf(cause);
  if (ofMultiple !== undefined) {
    const { cost, partRows } = multiples.read(id)!;
    return partRows?.find(([own]) => own === row)?.[1] ?? ofMultiple.opens * cost;
  }
  const closes = cause === CAUSE.payout || cause === CAUSE.refund || cause === CAUSE.settled;
  if (!closes && cause !== CAUSE.saleUndone) return 0;
  const history = departures.indexOfGame(game).histories.get(id) ?? [];
  const whole = bets.stake.get(id);
  // A move has one row, and a second one if it comes back to a result. Any other row is that of a settlement.
  const last = history.findLast(
    (record) => record.index === index && record.decision === undefined && (record.posted?.row ?? row) <= row,
  );
  const move = last && moveIn(last, whole);
  const stake = move === undefined ? standingIn(history, whole, index) : stakeOfMove(move);
  return closes ? 0 - stake : stake;
}
