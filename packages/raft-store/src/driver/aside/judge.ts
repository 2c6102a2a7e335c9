// When a failed entry may be set aside. These functions are pure.
import type { Verdict } from "../../core/verdict.ts";
import type { Failure } from "../../set-aside.ts";
import type { Report } from "../../transport/halt-message.ts";
import type { LogIndex, NodeId } from "../../units.ts";
import { isSameFailure } from "./describe-failure.ts";

/** What a halted node knows. */
export interface Case {
  readonly failure: Failure;
  /** The members of the latest configuration, learners included. */
  readonly members: readonly NodeId[];
  /** Whether a configuration follows the entry. A former member may have passed it, and a recovery looks the same. */
  readonly membersChanged: boolean;
  /** The latest report of each node, this one included. */
  readonly reports: ReadonlyMap<NodeId, Report>;
  /** The members that have said nothing for some time. */
  readonly silent: readonly NodeId[];
  readonly isOverLimit: boolean;
}

/** A node that has applied the entry may have answered it, or a later one, so the entry must stand. */
export function passerIn({ failure, reports }: Case): NodeId | undefined {
  return [...reports].find(([, { passed }]) => passed >= failure.index)?.[0];
}

export function missingIn({ failure, members, reports }: Case): NodeId[] {
  return members.filter((member) => reports.get(member)?.failure?.index !== failure.index);
}

/** Why the members may not set the entry aside by themselves. */
export function obstaclesIn(known: Case): string[] {
  const { failure, members, reports } = known;
  const missing = missingIn(known);
  const obstacles = members.flatMap((member) => {
    if (missing.includes(member)) return `${member} has not reported the failure`;
    const theirs = reports.get(member)?.failure as Failure;
    if (!theirs.isFresh) return `${member} had the entry before it last started, and may have answered it`;
    if (isSameFailure(theirs, failure)) return [];
    return theirs.release === failure.release
      ? `${member} fails in another way: ${theirs.error}`
      : `${member} runs another release, ${theirs.release}`;
  });
  if (known.membersChanged) obstacles.push("the members have changed since the entry was logged");
  if (known.isOverLimit) obstacles.push("too many entries were quarantined in the last hour");
  return obstacles;
}

/** The members that an operator must wait for: they run, and may yet pass the entry. */
export function awaitedIn(known: Case): NodeId[] {
  return missingIn(known).filter((member) => !known.silent.includes(member));
}

/** The verdict that a leader may log now, if any. @param isOrdered whether an operator has asked for it */
export function judge(known: Case, isOrdered: boolean): Verdict | undefined {
  const { index, subject, error, release } = known.failure;
  const passer = passerIn(known);
  if (passer !== undefined) return standing(index, known.reports.get(passer) as Report);
  const isSettled = isOrdered ? awaitedIn(known).length === 0 : obstaclesIn(known).length === 0;
  return isSettled ? { index, setAside: { subject, error, release } } : undefined;
}

/** The verdict on an entry that the sender of this report has passed. */
export function standing(index: LogIndex, { release }: Report): Verdict {
  return { index, ...(release !== undefined && { appliedBy: release }) };
}
