// The last report of each feed. It is in the book, so that every node can show it, and a feed needs no store of its own.

import type { UnixMillis } from "../../base/units.ts";
import { Deadlines } from "../../state/tables/deadlines.ts";
import { NONE } from "../../state/tables/game-record.ts";
import { RecordTable, type TableDeclaration } from "../../state/tables/record-table.ts";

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
  readonly waiting: readonly { readonly ref: string; readonly name: string; readonly reason: string }[];
}

export interface FeedView extends FeedReport {
  readonly name: string;
  readonly reportedAt: UnixMillis;
  /** When the book suspends the feed's matches, unless a report puts that off. */
  readonly validUntil?: number;
}

export const FEEDS_MAX = 64;

/** A row is a feed. Rows are numbered from 1 to `FEEDS_MAX`, and a forgotten feed frees its row. */
export const FEEDS: TableDeclaration = { tag: 80, section: 60, digestPart: "games" };

export class FeedsTable extends RecordTable<FeedView> {
  /** When feeds count as silent. */
  readonly expiring: Deadlines = new Deadlines((place) => this.get(place)?.validUntil ?? NONE);

  override restore(place: number, feed: FeedView): void {
    super.restore(place, feed);
    this.expiring.watch(place);
  }
}
