// Spreads a feed's requests over the quota of a month.
import type { Urgency } from "./service.ts";

/** Times the even pause. What is spent near a match is saved while nothing happens. */
const WEIGHTS: Readonly<Record<Urgency, number>> = { playing: 0.3, near: 0.6, idle: 1.5 };
/** No round costs more, so with this much left the next one stays within the quota. */
const ROUND_COST_MAX = 5;
const USUAL_COST = 3;

/**
 * The least pause that the quota allows. It follows from what is left, so it also holds after a restart, and for
 * several feeds with one key.
 */
export function pauseForQuota(quotaLeft: number | undefined, urgency: Urgency, now: number): number {
  if (quotaLeft === undefined) return 0;
  const today = new Date(now);
  // The Odds API renews its quota on the first of each month.
  const untilRenewedMs = Date.UTC(today.getUTCFullYear(), today.getUTCMonth() + 1, 1, 0, 5) - now;
  if (quotaLeft < ROUND_COST_MAX) return untilRenewedMs;
  return Math.min(untilRenewedMs, Math.round((untilRenewedMs * USUAL_COST * WEIGHTS[urgency]) / quotaLeft));
}
