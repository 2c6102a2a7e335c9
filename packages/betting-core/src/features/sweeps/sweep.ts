// Takes a change through all markets. Its own entry does the first slice, which is all of a small book, and ticks do the rest.
// Until then `awaitsSweep` keeps bets away from the markets that are left.

import type { BookState } from "../../all-features/book-state.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { SweepRest, SweepRow } from "./sweeps-table.ts";

/** A slice ends once it has worked on so many markets, which takes a few milliseconds. */
export const MARKETS_PER_SLICE = 512;
/** It also ends after so many ids. They include those in the archive, so that a book without one cuts the same slices. */
const IDS_PER_SLICE = 8_192;

export interface Sweep {
  readonly row: SweepRow;
  /** In place of `MARKETS_PER_SLICE`. */
  readonly marketsPerSlice?: number;
  /** Changes one game or fixture. @returns how many markets it has worked on */
  visit(state: BookState, id: number, last: number): number;
}

/** A tick does one slice of the first of these sweeps that is under way. */
export function sweeping(sweeps: readonly Sweep[]): TickWork<BookState> {
  return {
    isDue: (state) => !state.sweeps.isEmpty,
    run: (state) => void sweeps.some((sweep) => continueSweep(state, sweep)),
  };
}

/** Sweeps the ids from 1 to `last`. If the sweep is still under way, it begins again. */
export function beginSweep(state: BookState, sweep: Sweep, last: number): void {
  doSlice(state, sweep, { next: 1, last });
}

/** @returns whether the sweep was under way */
export function continueSweep(state: BookState, sweep: Sweep): boolean {
  const rest = state.sweeps.get(sweep.row);
  if (rest !== undefined) doSlice(state, sweep, rest);
  return rest !== undefined;
}

function doSlice(state: BookState, sweep: Sweep, { next: first, last }: SweepRest): void {
  const isBounded = state.version >= SINCE.sweeps;
  const { marketsPerSlice = MARKETS_PER_SLICE } = sweep;
  let [next, markets] = [first, 0];
  while (next <= last) {
    if (isBounded && (markets >= marketsPerSlice || next - first >= IDS_PER_SLICE))
      return state.sweeps.put(sweep.row, { next, last });
    markets += sweep.visit(state, next++, last);
  }
  state.sweeps.remove(sweep.row);
}
