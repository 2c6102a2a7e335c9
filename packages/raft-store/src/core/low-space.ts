// Handles a nearly full disk. The leader refuses commands while there is still space for essential writes: votes,
// no-ops, configurations and snapshots (which free space). Followers keep accepting entries: a majority may need their
// copies, and only the leader can refuse a command before it is appended.
import { mostCaughtUp } from "./membership.ts";
import { majority } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";
import { beginTransfer } from "./transfer.ts";

/** Whether this node is low on space, or too few responsive voters have space to form a majority. */
export function lacksSpace(state: RaftState): boolean {
  if (state.lowSpace) return true;
  const others = state.voters.flatMap((voter) => state.progress.get(voter) ?? []);
  if (!others.some(({ lowSpace }) => lowSpace)) return false;
  const withRoom = others.filter(({ recentlyActive, lowSpace }) => recentlyActive && !lowSpace).length;
  const own = state.voters.includes(state.nodeId) ? 1 : 0;
  return withRoom + own < majority(state.voters.length);
}

/** Records the driver's latest disk check. A leader low on space transfers leadership to a voter with space, if any. */
export function handleSpace(state: RaftState, low: boolean): void {
  state.lowSpace = low;
  if (!low || state.role !== "leader" || state.transfer !== undefined) return;
  const successor = mostCaughtUp(state, (progress) => !progress.lowSpace && progress.matchIndex > 0);
  if (successor !== undefined) beginTransfer(state, successor);
}
