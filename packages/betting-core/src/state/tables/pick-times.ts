// When a fixture takes picks, when the others see them, and until when they count.

import { isReported } from "./fixture-life.ts";
import type { FixtureRecord } from "./fixtures-table.ts";

/** A match is `locked` once a provisional start has passed, and `off` while it is postponed or abandoned. */
export type PickPhase = "open" | "locked" | "running" | "over" | "off";

export function pickPhaseOf(fixture: FixtureRecord, at: number): PickPhase {
  const state = fixture.facts?.state;
  if (state === "postponed" || state === "abandoned") return "off";
  if (state === "final") return "over";
  if (isReported(fixture)) return "running";
  if (at < fixture.startsAt) return "open";
  return fixture.provisional === true ? "locked" : "running";
}

/** Whether members may see each other's picks. A match that was postponed or abandoned may be played later. */
export function hasReallyBegun(fixture: FixtureRecord, at: number): boolean {
  const phase = pickPhaseOf(fixture, at);
  return phase === "running" || phase === "over";
}

/** Whether the match is still to come, or was called off before any score. */
export function isUnplayed(fixture: FixtureRecord, at: number): boolean {
  return isCalledOff(fixture) || pickPhaseOf(fixture, at) === "open";
}

/** A change from this time on does not count. A start that is in doubt makes no change late. */
export function lateFrom(fixture: FixtureRecord): number {
  return isCalledOff(fixture) || fixture.provisional === true ? Number.POSITIVE_INFINITY : fixture.startsAt;
}

function isCalledOff({ facts, live }: FixtureRecord): boolean {
  return (
    facts?.state === "postponed" || (facts?.state === "abandoned" && (facts.score ?? live) === undefined)
  );
}
