// Each failure costs every node a rebuild, and freezes something. Requests may be in the log before the first of them has
// failed, so only the book can keep one customer, or a crowd that has found a bug, from causing more.

import type { CommandType } from "../../all-features/commands.ts";
import type { FreezesTable } from "../../kernel/apply/freezes-table.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Freeze } from "./freeze.ts";

const HOUR_MS = 3_600_000;
export const REST_MS = 60_000;
const FAILURES_OF_A_CUSTOMER_MAX = 2;
const FAILURES_OF_A_KIND_MAX = 6;

/** With two admins, a release is asked for and approved in the inbox. */
export function isWayToRelease(type: CommandType): boolean {
  return type === "releaseFreeze" || type === "askApproval" || type === "decideApproval";
}

export function customerFailsOften(freezes: FreezesTable<Freeze>, actor: UserId, at: number): boolean {
  return timesOf(freezes, at, (each) => each.actor === actor).length >= FAILURES_OF_A_CUSTOMER_MAX;
}

export function typeFailsOften(freezes: FreezesTable<Freeze>, type: CommandType, at: number): boolean {
  if (type === "expire" || type === "stopPayouts") return false;
  const isOfType = ({ command }: Freeze): boolean => command === type;
  if (freezes.isFull) return freezes.all.some(isOfType);
  return timesOf(freezes, at, isOfType).length >= FAILURES_OF_A_KIND_MAX;
}

/**
 * Whether ticks leave this kind of work for now. A customer can make any number of multiples and payments, and each might
 * cost a rebuild. So once they fail often, that work rests after each failure, and the rest of the tick goes on.
 */
export function isResting(freezes: FreezesTable<Freeze>, kind: "multiple" | "payment", at: number): boolean {
  if (freezes.isEmpty) return false;
  if (freezes.isFull) return true;
  const times = timesOf(freezes, at, ({ command, subject }) => command === "expire" && subject.kind === kind);
  return times.length >= FAILURES_OF_A_KIND_MAX && at - times.at(-1)! < REST_MS;
}

/** When such entries have failed in the last hour, oldest first. A release that came too early is nobody's failure. */
function timesOf(freezes: FreezesTable<Freeze>, at: number, counts: (freeze: Freeze) => boolean): number[] {
  const isFailure = ({ command, isUntried }: Freeze): boolean =>
    !isUntried && command !== "stopPayouts" && !isWayToRelease(command);
  const recent = freezes.all.filter((each) => at - each.at < HOUR_MS && isFailure(each) && counts(each));
  return [...new Map(recent.map((each) => [each.index, each.at])).values()];
}
