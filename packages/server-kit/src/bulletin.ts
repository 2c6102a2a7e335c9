// What auth-server reads from the book to send news: the answer of `GET /api/admin/bulletin`.

/** The `sub` of the tokens with which auth-server reads the book. It is no user, and gets no account. */
export const AUTH_SERVER = "quorumbook:auth-server";

export interface BulletinRound {
  readonly id: string;
  readonly competition: string | null;
  /** The source's label, if it has one. */
  readonly name: string | null;
  readonly number: number | null;
  readonly startsAt: string;
}

export interface BulletinRow {
  readonly rank: number;
  readonly userId: string;
  /** Winnings less stakes, in minor units. */
  readonly result: number;
  /** In a season for points, which then make the rank. */
  readonly points?: number;
}

/** A member's part in the round or the day that was asked for. */
export interface BulletinMember {
  readonly userId: string;
  readonly isOnBreak: boolean;
  readonly hasBet: boolean;
  /** The matches of today and tomorrow that lack their pick or bet, with the first few names and the first deadline. */
  readonly lacking?: {
    readonly isPick: boolean;
    readonly count: number;
    readonly names: readonly string[];
    readonly closesAt: string;
  };
  readonly inRound?: BulletinRow;
  readonly inSeason?: BulletinRow;
}

export interface Bulletin {
  /** The `Book-Id` that the last restore gave the book. It is null for a book that was never restored. */
  readonly restoredAs: string | null;
  readonly currency: { readonly code: string; readonly exponent: number };
  readonly timeZone: string;
  /** The rounds of which the chat is reminded. A book in which money moves has none. */
  readonly coming: readonly (BulletinRound & { readonly dueAt: string; readonly closesAt: string })[];
  /** The rounds that have just ended, with the top of both tables. A book without a table has none. */
  readonly ended: readonly (BulletinRound & {
    readonly dueAt: string;
    readonly winners: readonly BulletinRow[];
    readonly season: readonly BulletinRow[];
  })[];
  readonly overdue: readonly {
    readonly fixtureId: number;
    readonly name: string;
    readonly startsAt: string;
  }[];
  /** The matches whose result a member has proposed. */
  readonly proposed?: Bulletin["overdue"];
  /** The days of which members are reminded now. Dates are in the club's time zone, and an `id` changes with the day's matches. */
  readonly days?: readonly {
    readonly id: string;
    readonly date: string;
    readonly today: string;
    readonly dueAt: string;
  }[];
  /** What was decided on verifications and withdrawals, if `decisionsAfter` asks for it. */
  readonly decisions?: readonly {
    readonly id: number;
    readonly at: string;
    readonly userId: string;
    readonly kind: "verified" | "notVerified" | "withdrawalPaid" | "withdrawalFailed";
    readonly amount?: number;
  }[];
  readonly members: readonly BulletinMember[];
}
