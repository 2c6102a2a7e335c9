// All replicas switch the machine version at the same log index. Otherwise old and new programs would apply the same
// command differently, and equal logs would give different states.
import type { LogIndex } from "../units.ts";
import type { Input, MembershipOutcome } from "./effects.ts";
import { appendOwnEntry } from "./own-entry.ts";
import { encodeMachineVersion } from "./machine-version-codec.ts";
import type { RaftState } from "./raft-state.ts";
import { isStranded } from "./stranded-members.ts";

const FIRST_INDEX = 1 as LogIndex;

/**
 * Appends the switch to `version` if every member, learners included, has reported that it supports it. A member that
 * later starts with an older program stops at this entry.
 */
export function raiseMachineVersion(state: RaftState, input: Extract<Input, { type: "raiseVersion" }>): void {
  const { id, version, now } = input;
  const reason = refusalOf(state, version);
  if (reason !== undefined) {
    state.out.membership({ id, outcome: "refused", reason });
    return;
  }
  const { index, term } = appendOwnEntry(state, "version", encodeMachineVersion(version), now);
  state.out.membership({ id, outcome: "appended", index, term });
}

/**
 * The first entry of a log names the version that the machine starts with, unless the first release wrote it. A snapshot
 * always names the version. So an upgraded node takes one, and never sends the start of such a log again.
 */
export function needsVersionSnapshot(state: RaftState): boolean {
  return (
    state.snapshot === undefined && state.configuration.cluster !== undefined && startsUnversioned(state)
  );
}

function startsUnversioned({ log }: RaftState): boolean {
  const first = log.entryAt(FIRST_INDEX);
  return first?.type === "noop" && first.data.length === 0;
}

function refusalOf(
  state: RaftState,
  version: number,
): Extract<MembershipOutcome, { outcome: "refused" }>["reason"] | undefined {
  if (state.role !== "leader") return "not-leader";
  if (state.transfer !== undefined) return "transferring";
  if (!state.hasBegun) return "starting";
  const supported = state.configuration.members.every(({ nodeId }) => {
    // A stranded member may have to go back to an older program, which the switch would shut out.
    if (isStranded(state, nodeId)) return false;
    const own = nodeId === state.nodeId;
    return version <= (own ? state.machineVersionMax : (state.progress.get(nodeId)?.machineVersion ?? 0));
  });
  return supported ? undefined : "unsupported";
}
