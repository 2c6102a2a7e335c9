// The last report of each feed. It is in the book, so that every node can show it, and a feed needs no store of its own.

import type { UnixMillis } from "../../base/units.ts";
import type { TableDeclaration } from "../../state/tables/record-table.ts";

/** What a feed says of itself. */
export interface FeedReport {
  /** The name that its fixtures have in the book. */
  readonly competition?: string;
  /** The line that its source asks the page to show. */
  readonly credit?: { readonly text: string; readonly url: string };
  readonly lastSuccessAt?: UnixMillis;
  /** When it will report again. A feed that misses this has stopped. */
  readonly nextAt?: UnixMillis;
  readonly quotaLeft?: number;
  readonly error?: string;
  /** The matches that a person must look at. */
  readonly waiting: readonly { readonly ref: string; readonly name: string; readonly reason: string }[];
}

export interface FeedView extends FeedReport {
  readonly name: string;
  readonly reportedAt: UnixMillis;
}

export const FEEDS_MAX = 64;

/** Rows are places, from 1 to `FEEDS_MAX`. */
export const FEEDS: TableDeclaration = { tag: 80, section: 60, digestPart: "games" };
