// The last report of each feed. It is in the book, so that every node can show it, and a feed needs no store of its own.

import type { Facts } from "../../kernel/base/refusal-details.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import { Deadlines } from "../../kernel/games/deadlines.ts";
import { NONE } from "../../kernel/games/game-record.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const WAITING_CODES = ["lost", "noResult", "otherName"] as const;

/** A match of a feed that a person must look at. */
export interface WaitingMatch {
  readonly ref: string;
  readonly name: string;
  readonly reason: string;
  /**
   * The source has `lost` the match, has `noResult` long after its start, or has an `otherName` than the book for a team or
   * the competition. Other reasons have no code. This is an open list; from version 10 on.
   */
  readonly code?: (typeof WAITING_CODES)[number];
}

/** What a feed says of itself. */
export interface FeedReport {
  /** The feed's source asks the page to show this line. */
  readonly credit?: { readonly text: string; readonly url: string };
  readonly lastSuccessAt?: UnixMillis;
  /** The feed will report again by this time. One that misses it has stopped. */
  readonly nextAt?: UnixMillis;
  readonly quotaLeft?: number;
  readonly error?: string;
  /** A person must look at these matches. */
  readonly waiting: readonly WaitingMatch[];
  /** What is wrong with the source as a whole, in plain words. This field and the next need a book of version 4. */
  readonly notices?: readonly string[];
  readonly proposals?: readonly FeedProposal[];
  /** A hash of what the source lists, and since when it has listed that. */
  readonly content?: { readonly hash: string; readonly since: UnixMillis };
}

/** What a feed would record, if a person or another source confirmed it. */
export interface FeedProposal {
  /** An `addition` completes the result that the book has, and a `correction` replaces it. This is an open list. */
  readonly kind: "result" | "addition" | "correction" | "start";
  readonly fixtureId: number;
  /** Why it waits. */
  readonly reason: string;
  /** When the feed first saw its source say so. */
  readonly since: UnixMillis;
  /** Every kind but `start` has these. */
  readonly facts?: Facts & { readonly partial?: boolean };
  readonly startsAt?: UnixMillis;
}

export interface FeedView extends FeedReport {
  readonly name: string;
  readonly reportedAt: UnixMillis;
  /** From this time on the feed is silent, unless a report puts that off. */
  readonly validUntil?: number;
}

export interface FeedRecord extends FeedView {
  /** The tick has suspended the matches of this silent feed. */
  readonly isStopped?: true;
  /** No list shows the feed. Its row stays until another feed needs it, because its matches still count as silent. */
  readonly isForgotten?: true;
  /** The keys of the proposals that a person has declined, oldest first. */
  readonly declined?: readonly string[];
  /** The keys of those that waited when a person took their match over. They stay, whatever the feed reports. */
  readonly kept?: readonly string[];
}

export const FEEDS_MAX = 64;

/** A row is a feed. Rows are numbered from 1 to `FEEDS_MAX`. */
export const FEEDS: TableDeclaration = { tag: 80, section: 60, digestPart: "games" };

export class FeedsTable extends RecordTable<FeedRecord> {
  /** When the tick suspends the matches of each feed. */
  readonly expiring: Deadlines = new Deadlines((place) => {
    const feed = this.get(place);
    return feed?.isStopped === true ? NONE : (feed?.validUntil ?? NONE);
  });

  /** The feed's row, or 0. */
  find(name: string): number {
    for (let place = 1; place <= this.count; place++) if (this.get(place)?.name === name) return place;
    return 0;
  }

  isSilent(name: string, at: number): boolean {
    const place = this.find(name);
    return place !== 0 && at >= (this.get(place)?.validUntil ?? Number.POSITIVE_INFINITY);
  }

  override restore(place: number, feed: FeedRecord): void {
    super.restore(place, feed);
    this.expiring.watch(place);
  }
}
