// The figures of the business, and what one ledger row adds to them. docs/guides/reports.md explains how they count.

import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isBetting, movementOf } from "../accounting/movement.ts";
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
  const { line, amount, opened, result, lacksBet } = movementOf(state, row, posting);
  const figures = noFigures();
  if (line === "withdrawals") figures.withdrawals -= amount;
  else if (line === "deposits" || line === "chargebacks") figures.deposits = amount;
  else if (!isBetting(line) || lacksBet) return undefined;
  else if (line === "stakes") {
    figures.bets = 1;
    figures.turnover = opened;
  } else {
    figures.result = result;
    if (opened === 0) figures.settled = correctedStakeOf(state, posting);
    else if (result !== 0) figures.settled -= opened;
  }
  return figures;
}
