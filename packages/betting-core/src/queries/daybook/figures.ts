// The figures of the business, and what one ledger row adds to them. docs/guides/reports.md explains how they count.

import { CAUSE, multipleCauseOf, refersToPayment } from "../../kernel/base/codes.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { openStakeChangeOf } from "../open-stake-change.ts";
import { correctedStakeOf } from "./corrected-stake.ts";

/** Money is in minor units, and seen from the house's side. */
export interface Figures {
  /** The bets that were placed, and their stakes. */
  bets: number;
  turnover: number;
  /** The stakes that were settled or cashed out, except those that were simply returned. */
  settled: number;
  /** The stakes that have ended, less all that was paid for them. */
  result: number;
  /** Chargebacks lower the deposits. A withdrawal counts from its request, and is taken out if it fails. */
  deposits: number;
  withdrawals: number;
}

export function noFigures(): Figures {
  return { bets: 0, turnover: 0, settled: 0, result: 0, deposits: 0, withdrawals: 0 };
}

export const FIGURE_CELLS = 6;

/** Reads figures from an array that has them in the order of their fields. Beyond its end, they are zeros. */
export function figuresAt(cells: Float64Array, at: number): Figures {
  return {
    bets: cells[at] ?? 0,
    turnover: cells[at + 1] ?? 0,
    settled: cells[at + 2] ?? 0,
    result: cells[at + 3] ?? 0,
    deposits: cells[at + 4] ?? 0,
    withdrawals: cells[at + 5] ?? 0,
  };
}

export function netDepositsOf({ deposits, withdrawals }: Figures): number {
  return deposits - withdrawals;
}

export function addFigures(sum: Figures, more: Figures): void {
  sum.bets += more.bets;
  sum.turnover += more.turnover;
  sum.settled += more.settled;
  sum.result += more.result;
  sum.deposits += more.deposits;
  sum.withdrawals += more.withdrawals;
}

export function addUnder(sums: Map<number, Figures>, key: number, more: Figures): void {
  const sum = sums.get(key);
  if (sum === undefined) sums.set(key, { ...more });
  else addFigures(sum, more);
}

/** Returns undefined for a row that is neither betting nor a payment, such as a gift. */
export function figuresOf(state: BookState, row: number, posting: Posting): Figures | undefined {
  const { cause, amount, game, reference } = posting;
  const figures = noFigures();
  if (cause === CAUSE.withdrawal) figures.withdrawals -= amount;
  else if (refersToPayment(cause)) figures.deposits = amount;
  else if (game === 0 && multipleCauseOf(cause) === undefined) return undefined;
  else if (cause === CAUSE.stake || cause === CAUSE.multipleStake) {
    // A bet that staff place again at corrected odds is no new business.
    if (cause === CAUSE.stake && state.departures.indexOfGame(game).byReplacement.has(reference))
      return undefined;
    figures.bets = 1;
    figures.turnover -= amount;
  } else {
    const ended = 0 - openStakeChangeOf(state, row, posting);
    figures.result = ended - amount;
    if (ended === 0) figures.settled = correctedStakeOf(state, posting);
    else if (ended !== amount) figures.settled = ended;
  }
  return figures;
}
