// The time in which a customer may have known of a goal, and the book did not.
import type { Fixture } from "@quorumbook/client";

export type ReportedGoal = NonNullable<Fixture["allGoals"]>[number];

/** In milliseconds: `from` ≤ the time of a bet < `until`. */
export interface LateSpan {
  readonly from: number;
  readonly until: number;
}

/** The desk proposes this much for a goal that has neither a time nor a lag. */
export const LATE_MS = 10_000;

export function lateSpanOf({ fellAt, reportedAt, lagMs = LATE_MS }: ReportedGoal): LateSpan | undefined {
  if (reportedAt === undefined) return undefined;
  const reported = Date.parse(reportedAt);
  return { from: fellAt === undefined ? reported - lagMs : Date.parse(fellAt), until: reported + 1 };
}
