// A stake counts as settled unless it was simply returned, and a correction can turn the one into the other.

import { CAUSE } from "../../kernel/base/codes.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isVoid, moveIn, stakeOfMove, standingIn } from "../../kernel/bets/bet-history.ts";

/** What a row about a stake that had already ended adds to the settled stakes. */
export function correctedStakeOf(state: BookState, posting: Posting): number {
  if (posting.amount === 0) return 0;
  if (posting.cause === CAUSE.adjustment) return ofSingle(state, posting);
  return posting.cause === CAUSE.multipleAdjustment ? ofMultiple(state, posting) : 0;
}

function ofSingle({ bets, departures }: BookState, { game, reference: bet, index, amount }: Posting): number {
  const history = departures.indexOfGame(game).histories.get(bet) ?? [];
  const whole = bets.stake.get(bet);
  const record = history.findLast((each) => each.index === index && each.decision === undefined);
  const move = record && moveIn(record, whole);
  if (move !== undefined) return isVoid(move) ? 0 - stakeOfMove(move) : 0;
  // A corrected result takes the old payout back in one row, and pays the new one in another.
  return Math.abs(amount) === standingIn(history, whole, index) ? 0 - amount : 0;
}

function ofMultiple({ multiples }: BookState, { reference, at, amount }: Posting): number {
  const { cost, payout, corrections } = multiples.read(reference)!;
  const place = corrections.findLastIndex((each) => each.at === at && each.amount === amount);
  if (place < 0) return 0;
  const paid = corrections.slice(place + 1).reduce((rest, later) => rest - later.amount, payout);
  return cost * (Number(paid !== cost) - Number(paid - amount !== cost));
}
