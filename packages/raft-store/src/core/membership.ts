// Membership changes, one server at a time (thesis §4.1–4.2, with the correction of 2015).
import type { NodeId } from "../units.ts";
import { bindVoters } from "./cluster.ts";
import { configuration, type Configuration, memberOf, voters } from "./configuration.ts";
import type { Input, MembershipChange, MembershipOutcome } from "./effects.ts";
import { needsVersionSnapshot } from "./machine-version.ts";
import { appendConfiguration } from "./own-entry.ts";
import type { Progress } from "./progress.ts";
import { majority } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";
import { resign } from "./roles.ts";
import { isStranded } from "./stranded-members.ts";

type RefusedReason = Extract<MembershipOutcome, { outcome: "refused" }>["reason"];

/** A learner can be promoted when it is at most this many entries behind. The rest arrive with the change. */
export const CAUGHT_UP_ENTRIES = 1000;

/** Appends the configuration that results from `change`, or reports why it is refused. */
export function changeMembership(
  state: RaftState,
  input: Extract<Input, { type: "changeMembership" }>,
): void {
  const { id, change, now } = input;
  // An invalid change is reported before a temporary obstacle.
  const next = applyChange(state.configuration, change);
  const refusal =
    refusalOf(state, change) ??
    (next === undefined ? "invalid" : (checkCaughtUp(state, change) ?? checkLiveMajority(state, next)));
  if (next === undefined || refusal !== undefined) {
    state.out.membership({ id, outcome: "refused", reason: refusal ?? "invalid" });
    return;
  }
  const { cluster } = state.configuration;
  const bound = cluster && { cluster: bindVoters(state, cluster, voters(next)) };
  const { index, term } = appendConfiguration(state, { ...next, ...bound }, now);
  state.out.membership({ id, outcome: "appended", index, term });
}

/** Stops replicating to members whose removal is committed. A removed leader steps down (thesis §4.2.2). */
export function dropRemovedMembers(state: RaftState): void {
  if (state.role !== "leader") return;
  const { committedConfiguration, configuration: latestConfiguration } = state;
  for (const nodeId of state.progress.keys()) {
    if (memberOf(committedConfiguration, nodeId) || memberOf(latestConfiguration, nodeId)) continue;
    state.progress.delete(nodeId);
  }
  if (state.promotable) return;
  const successor = mostCaughtUp(state);
  if (successor !== undefined) state.out.message(successor, { type: "TimeoutNow", term: state.currentTerm });
  resign(state, "removed");
}

/** The responsive voter with the highest match index, excluding this node and stranded ones. */
export function mostCaughtUp(
  state: RaftState,
  isEligible: (progress: Progress) => boolean = () => true,
): NodeId | undefined {
  let best: NodeId | undefined;
  let bestMatch = -1;
  for (const voter of state.voters) {
    const progress = state.progress.get(voter);
    const match = progress?.matchIndex ?? -1;
    if (voter === state.nodeId || match <= bestMatch) continue;
    if (progress?.recentlyActive !== true || !isEligible(progress) || isStranded(state, voter)) continue;
    best = voter;
    bestMatch = match;
  }
  return best;
}

function refusalOf(state: RaftState, change: MembershipChange): RefusedReason | undefined {
  if (state.role !== "leader") return "not-leader";
  if (state.transfer !== undefined) return "transferring";
  if (!state.hasBegun || isBinding(state)) return "starting";
  if (change.type === "add-learner" && needsVersionSnapshot(state)) return "starting";
  return state.mayChangeConfiguration ? undefined : "in-progress";
}

/** Whether the pending change is one of the first cluster entries, rather than an operator's request. */
function isBinding({ configuration: latest, committedConfiguration }: RaftState): boolean {
  return latest.cluster?.begun !== committedConfiguration.cluster?.begun;
}

function checkCaughtUp(state: RaftState, change: MembershipChange): RefusedReason | undefined {
  if (change.type !== "promote") return undefined;
  const learner = state.progress.get(change.nodeId);
  const match = learner?.recentlyActive === true ? learner.matchIndex : 0;
  // A voter without entries would stop commits until it has caught up (thesis §4.2.1). A silent learner may not exist.
  return match === 0 || match + CAUGHT_UP_ENTRIES < state.log.lastIndex ? "not-caught-up" : undefined;
}

/**
 * Refuses a change unless a majority of the resulting voters is alive. A change takes effect when appended, so it could
 * otherwise be neither committed nor undone. A voter that has never replied may be the dead previous leader.
 * One of the living voters must also apply the log, or nobody could take commands.
 */
function checkLiveMajority(state: RaftState, next: Configuration): RefusedReason | undefined {
  const all = voters(next);
  const alive = all.filter((voter) => voter === state.nodeId || state.progress.get(voter)?.isAlive === true);
  if (alive.every((voter) => isStranded(state, voter))) return "not-caught-up";
  return alive.length < majority(all.length) ? "not-caught-up" : undefined;
}

/** The configuration after `change`, or undefined if the change is invalid. */
function applyChange(current: Configuration, change: MembershipChange): Configuration | undefined {
  const { nodeId } = change;
  const member = memberOf(current, nodeId);
  const others = current.members.filter((other) => other.nodeId !== nodeId);
  switch (change.type) {
    case "add-learner":
      if (member !== undefined) return undefined;
      return configuration([...others, { nodeId, address: change.address, voter: false }]);
    case "move":
      return member && configuration([...others, { ...member, address: change.address }]);
    case "promote":
      return member?.voter === false ? configuration([...others, { ...member, voter: true }]) : undefined;
    case "demote":
      if (member?.voter !== true || voters(current).length === 1) return undefined;
      return configuration([...others, { ...member, voter: false }]);
    case "remove":
      if (member === undefined || !others.some((other) => other.voter)) return undefined;
      return configuration(others);
    default:
      return change satisfies never;
  }
}
