// A source's score as the live score of a fixture.
import type { Live } from "../match.ts";
import { ask, type Fixture } from "../sync/book.ts";
import type { Turn } from "./finding.ts";

/** A service is taken to list a goal within this time. The rule `inPlay` can assume more. */
const SERVICE_LAG_MS = 30_000;
const LAG_MS_MAX = 86_400_000;

export async function putLive(
  { commands, fixture: { id }, rules, validMs }: Turn,
  live: Live,
): Promise<void> {
  const { phase, minute, score, halfTime, redCards } = live;
  const body = {
    phase,
    score: [...score],
    validMs,
    ...(minute !== undefined && { minute }),
    ...(halfTime && { halfTime: [...halfTime] }),
    ...(redCards && { redCards: [...redCards] }),
    // Once the service has a goal, a report brings it or the live score runs out. So this also covers failed rounds.
    ...(rules.inPlay && { lagMs: Math.min(LAG_MS_MAX, SERVICE_LAG_MS + validMs) }),
  };
  await ask((key) => commands.call("PUT /api/fixtures/:id/live", { params: { id }, body }, key));
}

/** What the book gets of a source's live score. Red cards need the rule `inPlay`. */
export function liveOf({ match: { live }, rules }: Turn): Live | undefined {
  return live && rules.inPlay === undefined ? { ...live, redCards: undefined } : live;
}

/** The goals and red cards as one text, to compare. */
export function tallyOf({ score, redCards = [0, 0] }: Live | NonNullable<Fixture["live"]>): string {
  return [...score, ...redCards].join();
}

/** Whether a side has fewer red cards than the book shows. */
export function hasFewerCards({ redCards }: Live, { live }: Fixture): boolean {
  return redCards?.some((cards, side) => cards < (live?.redCards?.[side] ?? 0)) === true;
}

/** Whether a side has fewer goals than the book shows. */
export function isLower(score: readonly number[], { live }: Fixture): boolean {
  return score.some((goals, side) => goals < (live?.score[side] ?? 0));
}
