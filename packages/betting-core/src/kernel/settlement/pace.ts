// How many settled bets an entry processes. This depends only on the log, so all replicas write the same rows.
//
// Settling earns its work by log time, but it gives way to bets: it earns nothing for a moment after each one. While
// they keep arriving, it advances by a few bets with each of them and by a small slice with each tick. Neither grows when
// a node falls behind.

/** What the pace needs to know about the current entry. */
export interface Step {
  readonly isTick: boolean;
  /** Whether the entry is a bet to which settling gives way. In older books, none is. */
  readonly givesWay: boolean;
  /** Whether the entry added a settlement. */
  readonly settles: boolean;
  /** The log time that settling has earned and not used yet. */
  readonly elapsedMs: number;
}

/**
 * A settling entry processes at least this many bets, which finishes most games. A tick does too, because no time is
 * earned while bets arrive, or while a new leader's clock is behind.
 */
const BETS_AT_ONCE = 256;
/** Bets processed for each millisecond of log time. That can take a third of a slow core. */
const BETS_PER_MS = 128;
/** One entry processes at most this many bets, which can take 10 ms. */
const BETS_PER_ENTRY_MAX = 4_096;
/** This is more than one, so the rows are written faster than new bets come, at any rate of bets. */
const BETS_PER_NEW_BET = 3;
/** Settling earns nothing for so long after a bet. That is longer than a busy leader takes between two batches. */
export const GIVE_WAY_MS = 200;

export function paceOf({ settles, isTick, givesWay, elapsedMs }: Step): number {
  if (givesWay) return BETS_PER_NEW_BET;
  const least = settles || isTick ? BETS_AT_ONCE : 0;
  return Math.min(BETS_PER_ENTRY_MAX, Math.max(least, BETS_PER_MS * elapsedMs));
}
