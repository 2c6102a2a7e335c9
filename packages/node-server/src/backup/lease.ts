// What a node has read from the backup storage permits payouts for a limited time, counted from the start of that read.

/** A successor waits this long before it pays. Released successors do too, so it cannot grow. */
export const LEASE_MS = 60_000;

/** The monotonic clock stands still while a machine sleeps, so the wall clock must agree. */
export interface Moment {
  readonly at: number;
  readonly wallAt: number;
}

export function thisMoment(): Moment {
  return { at: performance.now(), wallAt: Date.now() };
}

export function msSince(moment: Moment | undefined): number {
  if (moment === undefined) return Number.POSITIVE_INFINITY;
  return Math.max(performance.now() - moment.at, Date.now() - moment.wallAt);
}
