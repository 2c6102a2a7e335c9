// When the commit index may advance (§5.3, §5.4.2).
import { assertInvariant } from "../errors.ts";
import type { LogIndex } from "../units.ts";
import { quorumValue } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";

/**
 * §5.3, §5.4.2: commits the highest entry that is durable on a majority. The leader's own copy counts only after its
 * sync. The entry must be of the current term; earlier entries are committed with it.
 */
export function advanceCommit(state: RaftState): void {
  if (state.role !== "leader") return;
  const matches = state.voters.map((voter) =>
    voter === state.nodeId ? state.out.durableIndex : (state.progress.get(voter)?.matchIndex ?? 0),
  );
  const index = quorumValue(matches) as LogIndex;
  if (index <= state.commitIndex) return;
  if (state.log.termAt(index) === state.currentTerm) commitTo(state, index);
}

/** Advances the commit index to `index`. A lower index is ignored. */
export function commitTo(state: RaftState, index: LogIndex): void {
  if (index <= state.commitIndex) return;
  assertInvariant(index <= state.log.lastIndex, "the commit index is within the log", {
    index,
    last: state.log.lastIndex,
  });
  if (state.role === "leader") {
    state.uncommittedBytes -= state.log.bytesOf((state.commitIndex + 1) as LogIndex, index);
  }
  state.commitIndex = index;
}
