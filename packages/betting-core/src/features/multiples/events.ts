// What happens to a customer's multiples.

import type { Rejection } from "../../kernel/base/rejections.ts";
import type { UnixMillis, UserId } from "../../kernel/base/units.ts";
import type { MultipleRow } from "./multiple-row.ts";

/** A multiple was accepted, or its status or payout has changed. `book.multiples.viewOf` shows it as it was then. */
export interface MultipleChanged {
  readonly type: "multiplePlaced" | "multipleSettled";
  readonly userId: UserId;
  readonly multipleId: number;
  /** This is the book's own record. It is plain data and stays valid. */
  readonly record: MultipleRow;
  /** Only `multiplePlaced` has the key of its request. */
  readonly key?: string;
}

/** A multiple with a leg in play waits for its decision: `multiplePlaced` or `multipleRefused`. */
export interface MultipleWaiting {
  readonly type: "multipleWaiting";
  readonly userId: UserId;
  readonly key?: string;
  readonly decideAt: UnixMillis;
}

/** A multiple that waited was refused. */
export interface MultipleRefused {
  readonly type: "multipleRefused";
  readonly userId: UserId;
  readonly key?: string;
  readonly rejection: Rejection;
}

/** Every event about multiples. This is an open list: a release may add to it. */
export type MultipleEvent = MultipleChanged | MultipleWaiting | MultipleRefused;
