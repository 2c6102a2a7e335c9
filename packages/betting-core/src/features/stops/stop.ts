// A market is open only while nothing stops it. Several owners can stop it at once, and each adds and ends only its own stop.
//
// A stop that somebody has decided is stored, on its market or on its match. Those that follow from other facts of the
// book, such as old prices or a waiting request, are worked out in fixtures/holds.ts.

import { present } from "../../kernel/base/present.ts";
import type { StopCause } from "../../kernel/games/stop-cause.ts";

export const FEED_STOP_CODES = ["lost", "unpriced", "unsure"] as const;

/** Why a feed has stopped a match: its source has `lost` it, has no prices for it, or says something doubtful. */
export type FeedStopCode = (typeof FEED_STOP_CODES)[number];

export interface Stop {
  readonly cause: StopCause;
  /** A user, or the name of a feed or a source. It is absent if an older version has not recorded it. */
  readonly owner?: string;
  /** Customers can read it. No rule does. */
  readonly reason?: string;
  readonly code?: FeedStopCode;
  /** The entry that added it, and its time. */
  readonly index: number;
  readonly at: number;
  /** It stands only from this time on. */
  readonly from?: number;
  /** No tick has suspended the markets for `from` yet. */
  readonly isPending?: true;
  /** A person has overruled it. It stops nothing, and stays so that its owner cannot add the same again. */
  readonly isLifted?: true;
  /** A person has resumed these markets of the match one by one. */
  readonly except?: readonly number[];
}

/** Customers see this reason while a restore keeps a market suspended. */
export const AFTER_RESTORE = "Paused after an outage";

export const NO_STOPS: readonly Stop[] = [];

/** A market or a match has at most so many stops of one cause. A further one replaces the oldest. */
const OF_ONE_CAUSE_MAX = 8;

/** Stops are hashed as JSON, so this gives their fields a fixed order. */
export function newStop(
  { index, at }: Pick<Stop, "index" | "at">,
  cause: StopCause,
  owner: string | undefined,
  reason: string | undefined,
  code?: FeedStopCode,
): Stop {
  return {
    cause,
    ...present("owner", owner),
    ...present("reason", reason),
    ...present("code", code),
    index,
    at,
  };
}

/** Adds a stop, in place of the one that its owner has for the same cause. */
export function withStop(stops: readonly Stop[], added: Stop): Stop[] {
  const others = stops.filter(({ cause, owner }) => cause !== added.cause || owner !== added.owner);
  const alike = others.filter(({ cause }) => cause === added.cause);
  return [...others.filter((stop) => alike.length < OF_ONE_CAUSE_MAX || stop !== alike[0]), added];
}

/** @param gameId without it, the question is about the match as a whole */
export function stands({ isLifted, from = 0, except }: Stop, at: number, gameId = 0): boolean {
  return isLifted !== true && at >= from && except?.includes(gameId) !== true;
}

export function isOfFeed({ cause }: Stop): boolean {
  return cause === "feed" || cause === "silentFeed";
}

/**
 * The stops of a match that another feed leads from now on. That the former leader is silent, or lacks the match or its
 * prices, is then no reason to stop, so the new one may end these. A doubt about the match stays with its owner.
 */
export function handedOver(stops: readonly Stop[], from: string, to: string): Stop[] {
  return stops.map((stop) =>
    isOfFeed(stop) && stop.owner === from && stop.code !== "unsure" ? { ...stop, owner: to } : stop,
  );
}
