// A disk that is nearly full. The leader takes no more commands while there is still room for what keeps a cluster
// alive: votes, the no-op of a new leader, memberships, snapshots (which free space). A follower continues taking what
// the leader sends: its copy may be the one that makes a majority, and only a leader can say no before anything is
// appended.
import { mostCaughtUp } from "./membership.ts";
import { majority } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";
import { beginTransfer } from "./transfer.ts";

/** Whether commands would fill the disks that a majority needs: this one, or those of too many voters that answer. */
export function lacksSpace(state: RaftState): boolean {
  if (state.lowSpace) return true;
  const others = state.voters.flatMap((voter) => state.progress.get(voter) ?? []);
  if (!others.some(({ lowSpace }) => lowSpace)) return false;
  const withRoom = others.filter(({ answers, lowSpace }) => answers && !lowSpace).length;
  const own = state.voters.includes(state.nodeId) ? 1 : 0;
  return withRoom + own < majority(state.voters.length);
}

/** How it is here; said by the driver at each look. A leader low on space hands over to a voter that is not, if there is one. */
export function noteSpace(state: RaftState, low: boolean): void {
  state.lowSpace = low;
  if (!low || state.role !== "leader" || state.transfer !== undefined) return;
  const heir = mostCaughtUp(state, (progress) => !progress.lowSpace && progress.matchIndex > 0);
  if (heir !== undefined) beginTransfer(state, heir);
}
