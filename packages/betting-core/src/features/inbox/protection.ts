// What a decision protects while it waits for a person: the markets that it stops, and the money that it holds.

import type { UserId } from "../../kernel/base/units.ts";
import type { ReportedFacts } from "../../markets/facts.ts";

export interface MatchResult {
  readonly fixtureId: number;
  readonly facts: ReportedFacts;
}

/** The markets of a match are found when a bet comes, so one that is opened later is stopped too. */
export interface Stops {
  readonly games?: readonly number[];
  readonly results?: readonly MatchResult[];
  readonly starts?: readonly { readonly fixtureId: number; readonly startsAt: number }[];
}

/** What a correction takes is worked out at each claim, because a multiple can still be paid on the wrong result. */
export interface Holds {
  readonly corrections?: readonly MatchResult[];
  /** Single games, each with the grades that it would get. */
  readonly regrades?: readonly { readonly gameId: number; readonly grades: readonly string[] }[];
  /** Known sums that would leave a balance. */
  readonly debits?: readonly { readonly userId: UserId; readonly amount: number }[];
  /** The withdrawals that would be rejected. */
  readonly withdrawals?: readonly number[];
}

export type Protection = Stops & Holds;

/** A request of the inbox, or the proposal of a feed. */
export type Protector =
  { readonly requestId: number } | { readonly feed: string; readonly fixtureId: number };

export interface Protecting {
  readonly by: Protector;
  readonly protection: Protection;
}
