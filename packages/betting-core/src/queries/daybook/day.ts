// The sums of one day, and the list of numbers as which they are saved.

import { FIGURE_CELLS, type Figures, figuresAt } from "./figures.ts";

export interface Day {
  readonly total: Figures;
  readonly bySource: Map<number, Figures>;
  /** How many customers have placed a bet. */
  customers: number;
  firstRow: number;
  lastRow: number;
}

const HEAD_CELLS = 4;

export function savedDay(date: number, { customers, firstRow, lastRow, total, bySource }: Day): Float64Array {
  const cells = [date, customers, firstRow, lastRow, ...cellsOf(total)];
  for (const [source, figures] of bySource) cells.push(source, ...cellsOf(figures));
  return Float64Array.from(cells);
}

export function resumedDay(cells: Float64Array): [date: number, day: Day] {
  const [date = 0, customers = 0, firstRow = 0, lastRow = 0] = cells;
  const bySource = new Map<number, Figures>();
  for (let at = HEAD_CELLS + FIGURE_CELLS; at < cells.length; at += 1 + FIGURE_CELLS)
    bySource.set(cells[at]!, figuresAt(cells, at + 1));
  return [date, { total: figuresAt(cells, HEAD_CELLS), bySource, customers, firstRow, lastRow }];
}

function cellsOf({ bets, turnover, settled, result, deposits, withdrawals }: Figures): number[] {
  return [bets, turnover, settled, result, deposits, withdrawals];
}
