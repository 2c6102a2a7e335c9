// Advances logical time: heartbeats and health checks on a leader, the election timer elsewhere (§5.2).
import { campaign } from "./election.ts";
import { isPromised } from "./lease.ts";
import { majority } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";
import { expireForwardedReads } from "./read-index.ts";
import { heartbeat } from "./replication.ts";
import { resign } from "./roles.ts";
import { hasSlowerDisk } from "./slow-disks.ts";
import { expireTransfer } from "./transfer.ts";

export function tick(state: RaftState): void {
  state.ticks++;
  state.electionElapsed++;
  const awaitsSlowVotes = state.patience.holdsTimer(state);
  if (state.role === "leader") return tickLeader(state);
  expireForwardedReads(state);
  if (state.fork !== undefined) return;
  if (awaitsSlowVotes) {
    state.electionElapsed = 0;
    return;
  }
  // Campaigning means voting for itself, which the promise forbids.
  if (isPromised(state)) return;
  const isDueEarly = state.campaignAt !== undefined && state.ticks >= state.campaignAt;
  if (state.electionElapsed < state.electionTimeout && !isDueEarly) return;
  if (!state.promotable) {
    // A learner does not campaign, but a candidate whose configuration lists it as a voter may need its vote. So it
    // must stop protecting a leader that has timed out.
    state.leader = null;
    return;
  }
  state.electionElapsed = 0;
  campaign(state);
}

function tickLeader(state: RaftState): void {
  if (hasSlowerDisk(state)) return resign(state, "slow-disk");
  if (lostQuorum(state)) return resign(state, "no-quorum");
  expireTransfer(state);
  state.heartbeatElapsed++;
  if (state.heartbeatElapsed < state.options.heartbeatTicks) return;
  state.heartbeatElapsed = 0;
  heartbeat(state);
}

/** CheckQuorum (thesis §6.2): a leader steps down after an election time-out without replies from a majority. */
function lostQuorum(state: RaftState): boolean {
  if (!state.options.checkQuorum || state.electionElapsed < state.options.electionTicks) return false;
  state.electionElapsed = 0;
  let active = 0;
  for (const voter of state.voters) {
    if (voter === state.nodeId || state.progress.get(voter)?.active === true) active++;
  }
  for (const progress of state.progress.values()) {
    progress.activeBefore = progress.active;
    progress.active = false;
  }
  return active < majority(state.voters.length);
}
