// The goals of a match, as its live scores tell them. The book gives a goal no time that nobody has reported.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Goal, GoalTime, LiveScore, ReportedGoal } from "../../markets/live-score.ts";
import { isSilent } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { FixtureView } from "./views.ts";

/**
 * Only this many goals are listed. Basketball has hundreds of points, and every change sends the fixture to all
 * viewers.
 */
const GOALS_MAX = 100;
const SIDES = [1, 2];

/** The goals after a new live score. A lower score takes back the last goals of that side. */
export function goalsAfter(
  { version, at }: BookState,
  fixture: FixtureRecord,
  next: LiveScore,
  lagMs: number | undefined,
): ReportedGoal[] {
  const goals = [...(fixture.goals ?? [])];
  const gains = next.score.map((count, place) => count - (fixture.live?.score[place] ?? 0));
  const { minute } = next;
  const known =
    version < SINCE.goalTimes
      ? { minute }
      : { ...(isReportOfGoal(fixture, next, gains, at) && { minute }), reportedAt: trusted<UnixMillis>(at) };
  for (const side of SIDES) {
    const gained = gains[side - 1] as number;
    for (let left = gained; left > 0; left--) goals.push({ side, ...known, ...present("lagMs", lagMs) });
    for (let left = -gained; left > 0; left--) {
      const last = goals.findLastIndex((goal) => goal.side === side);
      if (last >= 0) goals.splice(last, 1);
    }
  }
  const latest = goals.slice(-GOALS_MAX);
  return next.goalTimes === undefined ? latest : inOrder(withTimes(latest, next.goalTimes, trusted(at)));
}

/** `goals` has those with a minute, because that field has always promised one. */
export function goalsView(
  { goals }: FixtureRecord,
  version: number,
): Pick<FixtureView, "goals" | "allGoals"> {
  if (goals === undefined) return {};
  return {
    goals: goals.flatMap(({ side, minute }): Goal[] => (minute === undefined ? [] : [{ side, minute }])),
    ...(version >= SINCE.goalTimes && { allGoals: goals }),
  };
}

/** A report has the minute of a goal only if it follows the match as it runs, and brings just that goal. */
function isReportOfGoal(
  fixture: FixtureRecord,
  next: LiveScore,
  gains: readonly number[],
  at: number,
): boolean {
  const { phase, minute } = next;
  // A sport without halves may be reported without a minute, which is then 0.
  const hasClock = phase === "firstHalf" || phase === "secondHalf" || (phase === "playing" && minute > 0);
  const gained = gains.reduce((sum, each) => sum + Math.max(0, each), 0);
  return hasClock && gained === 1 && fixture.live?.phase === phase && !isSilent(fixture, at);
}

/** Goals that arrive together are listed home side first. Their times, if all have one, say which really came first. */
function inOrder(goals: ReportedGoal[]): ReportedGoal[] {
  const by = (["fellAt", "minute"] as const).find((field) =>
    goals.every((goal) => goal[field] !== undefined),
  );
  if (by === undefined) return goals;
  const order = (one: ReportedGoal, other: ReportedGoal): number =>
    (one.reportedAt ?? 0) - (other.reportedAt ?? 0) || (one[by] ?? 0) - (other[by] ?? 0);
  return goals.toSorted(order);
}

/** A sender's clock may be ahead, and that must not hold up a goal. So no goal fell later than its report. */
function withTimes(
  goals: readonly ReportedGoal[],
  times: readonly GoalTime[],
  at: UnixMillis,
): ReportedGoal[] {
  const left = SIDES.map((side) => times.filter((time) => time.side === side));
  const timed = (goal: ReportedGoal): ReportedGoal => {
    const time = left[goal.side - 1]?.pop();
    if (time === undefined) return goal;
    const { side, reportedAt, lagMs } = goal;
    const { minute = goal.minute, fellAt = goal.fellAt } = time;
    const latest = reportedAt ?? at;
    return {
      side,
      ...present("minute", minute),
      ...present("fellAt", fellAt !== undefined && fellAt > latest ? latest : fellAt),
      ...present("reportedAt", reportedAt),
      ...present("lagMs", lagMs),
    };
  };
  return goals.toReversed().map(timed).toReversed();
}
