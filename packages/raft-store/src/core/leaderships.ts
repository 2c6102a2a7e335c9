// Raft identifies an entry by index and term, which fails once reverted disks let a term be used twice. So a leader's
// `noop` carries its random session, and every node remembers the latest ones, also after compaction.
import type { Term } from "../units.ts";
import type { Entry, LogPosition } from "./entry.ts";
import type { LogView } from "./raft-log.ts";

/** The position of a leader's `noop`. */
export interface Leadership extends LogPosition {
  /** The term of the entry before it. */
  readonly previousTerm: Term;
  /** 0 if a program with protocol 4 or older was leading. */
  readonly id: number;
}

/** They travel with each probe, and fit one disk block. A node that has missed more elections compares terms only. */
export const LEADERSHIPS_MAX = 48;

/** Until a cluster has begun, a member may replace its disk and lead the same term again. Both `noop`s must be equal. */
export const FOUNDING_ID = 1;

/** Returns the list with this `noop` at its end. The log must contain the entry. */
export function withLeadership(
  earlier: readonly Leadership[],
  log: LogView,
  { index, term, session }: Pick<Entry, "index" | "term" | "session">,
): Leadership[] {
  const previousTerm = log.termAt((index - 1) as typeof index) as Term;
  return [...earlier.slice(1 - LEADERSHIPS_MAX), { index, term, previousTerm, id: session }];
}
