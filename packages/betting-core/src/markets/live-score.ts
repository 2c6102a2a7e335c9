// The state of a match in play, as a feed or a trader reports it.

import { isAbove, type Score, scoreFault } from "./facts.ts";
import type { FieldFault } from "./market-kind.ts";

/** Commands store a phase by its position: append, never reorder. A sport without halves has `playing` and `break`. */
export const PHASES = ["firstHalf", "halfTime", "secondHalf", "ended", "playing", "break"] as const;

/** The part of a match that is under way. */
export type Phase = (typeof PHASES)[number];

/** Where a match stands. */
export interface LiveScore {
  readonly phase: Phase;
  readonly minute: number;
  readonly score: Score;
  /** The score of the first half, once that is over. */
  readonly halfTime?: Score;
  /** Without another live score in that time, prices go out of date. */
  readonly validMs?: number;
}

/** A goal that stands. `side` is 1 for the home side and 2 for the away side. */
export interface Goal {
  readonly side: number;
  readonly minute: number;
}

const MINUTE_MAX = 999;
/**
 * Only this many goals are listed. Basketball has hundreds of points, and every change sends the fixture to all
 * viewers.
 */
const GOALS_MAX = 100;

/** Why a match cannot stand like this. */
export function liveFault({ phase, minute, score, halfTime }: LiveScore): FieldFault | undefined {
  const wrong = scoreFault("score", score) ?? scoreFault("halfTime", halfTime);
  if (wrong !== undefined) return wrong;
  if (minute > MINUTE_MAX) return { path: "minute", message: `Must be at most ${MINUTE_MAX}.` };
  const fault = (message: string): FieldFault => ({ path: "halfTime", message });
  if (halfTime === undefined) {
    const isNeeded = phase === "halfTime" || phase === "secondHalf";
    return isNeeded ? fault(`The phase ${phase} needs the half-time score.`) : undefined;
  }
  if (phase === "firstHalf") return fault("The first half has no half-time score yet.");
  return isAbove(halfTime, score)
    ? fault(`The half-time score ${halfTime.join("-")} is above the score ${score.join("-")}.`)
    : undefined;
}

/** The goals after a new live score. A lower score takes back the last goals of that side. */
export function goalsAfter(goals: readonly Goal[], before: Score, { score, minute }: LiveScore): Goal[] {
  const after = [...goals];
  for (const side of [1, 2]) {
    const gained = (score[side - 1] as number) - (before[side - 1] as number);
    for (let left = gained; left > 0; left--) after.push({ side, minute });
    for (let left = -gained; left > 0; left--) {
      const last = after.findLastIndex((goal) => goal.side === side);
      if (last >= 0) after.splice(last, 1);
    }
  }
  return after.slice(-GOALS_MAX);
}
