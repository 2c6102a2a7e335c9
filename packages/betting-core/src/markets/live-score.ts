// The state of a match in play, as a feed or a trader reports it.

import type { Phase, Score } from "../kernel/base/refusal-details.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import type { UnixMillis } from "../kernel/base/units.ts";
import { isAbove, scoreFault } from "./facts.ts";

/** Where a match stands. */
export interface LiveScore {
  readonly phase: Phase;
  readonly minute: number;
  readonly score: Score;
  /** The score of the first half, once that is over. */
  readonly halfTime?: Score;
  /** Without another live score in that time, prices go out of date. */
  readonly validMs?: number;
  /** The minutes that were announced as added to this half. */
  readonly added?: number;
  /** When goals fell. The entries of a side stand for its latest goals, oldest first. */
  readonly goalTimes?: readonly GoalTime[];
  /** How many players of each side were sent off. Without it, the last count stays; from version 5 on. */
  readonly redCards?: Score;
  /** How long a goal can take to arrive from this source. It counts if the rule `inPlay` assumes less; from version 5 on. */
  readonly lagMs?: number;
  /**
   * The match takes no bets while a penalty or a video review is undecided. Without this field, a stoppage lasts until the
   * score changes, and `none` ends it earlier; from version 7 on. From version 8 on, a feed's score does not end a person's review.
   */
  readonly stoppage?: "penalty" | "review" | "none";
}

/** A goal that stands and has a minute. `side` is 1 for the home side and 2 for the away side. */
export interface Goal {
  readonly side: number;
  readonly minute: number;
}

/** What is known of the time of a goal. */
export interface GoalTime {
  /** It is 1 for the home side and 2 for the away side. */
  readonly side: number;
  readonly minute?: number;
  /** When the goal really fell. */
  readonly fellAt?: UnixMillis;
}

/** A goal that stands, with or without a time. */
export interface ReportedGoal extends GoalTime {
  /** When the book learnt of it and suspended the markets. Bets that arrived between `fellAt` and this time are late. */
  readonly reportedAt?: UnixMillis;
  /** Under the rule `inPlay`: it may have happened this long before its report. */
  readonly lagMs?: number;
}

/** A red card that stands. */
export interface ReportedCard {
  /** The side that has lost a player: 1 at home, and 2 away. */
  readonly side: number;
  /** When the book learnt of it and suspended the markets. */
  readonly reportedAt: UnixMillis;
  /** Under the rule `inPlay`: it may have been shown this long before its report. */
  readonly lagMs?: number;
}

const MINUTE_MAX = 999;
const ADDED_MINUTES_MAX = 30;
const RED_CARDS_MAX = 11;
const LAG_MS_MAX = 86_400_000;

/** Why a match cannot stand like this. */
export function liveFault(live: LiveScore): FieldFault | undefined {
  const { phase, minute, score, halfTime } = live;
  const wrong =
    scoreFault("score", score) ??
    scoreFault("halfTime", halfTime) ??
    addedFault(live) ??
    redCardsFault(live) ??
    goalTimesFault(live);
  if (wrong !== undefined) return wrong;
  if (minute > MINUTE_MAX) return { path: "minute", message: `Must be at most ${MINUTE_MAX}.` };
  if ((live.lagMs ?? 0) > LAG_MS_MAX) return { path: "lagMs", message: `Must be at most ${LAG_MS_MAX}.` };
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

function addedFault({ phase, added }: LiveScore): FieldFault | undefined {
  if (added === undefined) return undefined;
  if (phase !== "firstHalf" && phase !== "secondHalf")
    return { path: "added", message: `The phase ${phase} has no added time.` };
  return added > ADDED_MINUTES_MAX
    ? { path: "added", message: `Must be at most ${ADDED_MINUTES_MAX} minutes.` }
    : undefined;
}

function redCardsFault({ redCards }: LiveScore): FieldFault | undefined {
  return redCards?.some((count) => count > RED_CARDS_MAX) === true
    ? { path: "redCards", message: `Must be at most ${RED_CARDS_MAX} for each side.` }
    : scoreFault("redCards", redCards);
}

function goalTimesFault({ score, goalTimes = [] }: LiveScore): FieldFault | undefined {
  const left = [...score];
  for (const [place, { side, minute = 0 }] of goalTimes.entries()) {
    const fault = (field: string, message: string) => ({ path: `goalTimes.${place}.${field}`, message });
    const goals = left[side - 1];
    if (goals === undefined) return fault("side", "Must be 1 for the home side or 2 for the away side.");
    if (goals === 0) return fault("side", `Side ${side} has fewer goals at ${score.join("-")} than times.`);
    if (minute > MINUTE_MAX) return fault("minute", `Must be at most ${MINUTE_MAX}.`);
    left[side - 1] = goals - 1;
  }
  return undefined;
}
