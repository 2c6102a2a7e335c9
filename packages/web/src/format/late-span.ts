// The time in which a customer may have known of a goal, and the book did not.
import type { Fixture } from "@quorumbook/client";

export type ReportedGoal = NonNullable<Fixture["allGoals"]>[number];

/** In milliseconds: `from` ≤ the time of a bet < `until`. */
export interface LateSpan {
  readonly from: number;
  readonly until: number;
}

/** The desk proposes this much for a goal whose time nobody has given. */
export const LATE_MS = 10_000;

export function lateSpanOf({ fellAt, reportedAt }: ReportedGoal): LateSpan | undefined {
  if (reportedAt === undefined) return undefined;
  const reported = Date.parse(reportedAt);
  return { from: fellAt === undefined ? reported - LATE_MS : Date.parse(fellAt), until: reported + 1 };
}
