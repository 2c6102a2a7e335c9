// A ledger row stores the balance, but not the open stake. This reads its change from the row's bet.

import { CAUSE, multipleCauseOf } from "../../base/codes.ts";
import type { Posting } from "../archive/segment-layout.ts";
import type { BookState } from "../book-state.ts";
import { standingStakeOf } from "../payouts/standing.ts";
import { moveIn, stakeOfMove } from "../tables/bet-history.ts";

/** What a written row has added to its account's open stake. It is negative for a row that ends a bet. */
export function openStakeChangeOf(state: BookState, row: number, posting: Posting): number {
  const { bets, departures, multiples } = state;
  const { cause, reference: id, index, amount } = posting;
  if (cause === CAUSE.stake || cause === CAUSE.multipleStake) return 0 - amount;
  const ofMultiple = multipleCauseOf(cause);
  if (ofMultiple !== undefined) {
    const { cost, partRows } = multiples.read(id)!;
    return partRows?.find(([own]) => own === row)?.[1] ?? ofMultiple.opens * cost;
  }
  const closes = cause === CAUSE.payout || cause === CAUSE.refund || cause === CAUSE.settled;
  if (!closes && cause !== CAUSE.saleUndone) return 0;
  // A move has one row, and a second one if it comes back to a result. Any other row is that of a settlement.
  const last = departures
    .historyOf(id)
    .findLast(
      (record) =>
        record.index === index && record.decision === undefined && (record.posted?.row ?? row) <= row,
    );
  const move = last && moveIn(last, bets.stake.get(id));
  const stake = move === undefined ? standingStakeOf(state, id, index) : stakeOfMove(move);
  return closes ? 0 - stake : stake;
}
