import type { Fixture } from "@quorumbook/client";
import { sidesOf, stageOf } from "./play.ts";

const HOUR_MS = 3_600_000;

/** Whether it is too early for a result. Without a current score a match gets two hours, and a race none. */
export function isBeingPlayed(match: Fixture, now: number): boolean {
  // After six hours, `quorumbook check` misses the result whatever the score says.
  const hours = match.live && !match.liveOutOfDate ? 6 : sidesOf(match) ? 2 : 0;
  return stageOf(match, now) === "live" && now - Date.parse(match.startsAt) < hours * HOUR_MS;
}
