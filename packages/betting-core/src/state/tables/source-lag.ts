// How much earlier than the book a customer can know of a goal or a red card, and how long bets wait because of that.

import type { Rules } from "../../base/values.ts";
import type { FixtureRecord } from "./fixtures-table.ts";

/** A waiting bet holds its stake, so none waits longer. The inbox still looks back by the whole lag. */
export const BET_DELAY_MS_MAX = 300_000;
/** A live score tells everybody of a goal, so bets must wait even if the fixture names no delay. */
const LIVE_DELAY_MS = 5_000;

/**
 * The lag of a match's source in milliseconds, or undefined where the rule `inPlay` does not apply. A source can admit
 * to more than the rule assumes, but only the rule can make the lag shorter.
 */
export function lagOf(rules: Rules | null, fixture: FixtureRecord): number | undefined {
  const lags = rules?.inPlay;
  if (lags === undefined || !fixture.inPlay || fixture.participants.length !== 2) return undefined;
  return Math.max(fixture.control === "hand" ? lags.handLagMs : lags.feedLagMs, fixture.live?.lagMs ?? 0);
}

/** How long a bet waits once play has begun, in milliseconds. */
export function betDelayOf(rules: Rules | null, fixture: FixtureRecord): number {
  const own = fixture.delayMs === 0 && fixture.live !== undefined ? LIVE_DELAY_MS : fixture.delayMs;
  return Math.max(own, Math.min(BET_DELAY_MS_MAX, lagOf(rules, fixture) ?? 0));
}
