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

/** A sum that would leave a balance. From version 10 on, it can name what it is about, and ends when that is booked. */
export interface Debit {
  readonly userId: UserId;
  readonly amount: number;
  /** The provider's reference of the payment. */
  readonly reference?: string;
  /** The failed deposit that would be taken back. */
  readonly depositId?: number;
  /** The credit that would be reversed. */
  readonly creditId?: number;
}

/** These are decisions and not sums, because what they take changes while they wait: an open bet may win, for example. */
export interface Holds {
  readonly corrections?: readonly MatchResult[];
  /** Single games, each with the grades that it would get. */
  readonly regrades?: readonly { readonly gameId: number; readonly grades: readonly string[] }[];
  readonly debits?: readonly Debit[];
  /** The withdrawals that would be rejected. */
  readonly withdrawals?: readonly number[];
  /** This and the following lists need version 10. With `odds`, the stake would be placed again. */
  readonly voidedBets?: readonly {
    readonly id: number;
    readonly onlyCashOuts?: boolean;
    readonly odds?: number;
  }[];
  readonly voidedMultiples?: readonly { readonly id: number; readonly onlyCashOuts?: boolean }[];
  /** Each names a game or a match. */
  readonly voidedSpans?: readonly {
    readonly gameId?: number;
    readonly fixtureId?: number;
    readonly from: number;
    readonly until?: number;
  }[];
  readonly realStarts?: readonly { readonly fixtureId: number; readonly startsAt: number }[];
}

export type Item<List extends keyof Protection> = NonNullable<Protection[List]>[number];

export type Protection = Stops & Holds;

/** A request of the inbox, or the proposal of a feed. */
export type Protector =
  { readonly requestId: number } | { readonly feed: string; readonly fixtureId: number };

export interface Protecting {
  readonly by: Protector;
  readonly protection: Protection;
}
