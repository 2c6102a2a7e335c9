// Changes of role (§5.1, Figure 4). Every change of term, vote and role goes through here.
import { assertInvariant } from "../errors.ts";
import type { LogIndex, NodeId, Term } from "../units.ts";
import type { Entry, EntryList } from "./entry.ts";
import type { LeaderLoss } from "./leader-loss.ts";
import { FOUNDING_ID, withLeadership } from "./leaderships.ts";
import { encodeMachineVersion, FIRST_MACHINE_VERSION } from "./machine-version-codec.ts";
import { Progress } from "./progress.ts";
import { below } from "./random.ts";
import type { RaftState } from "./raft-state.ts";
import { bytesOf } from "./run-list.ts";

/** §5.1: a server becomes a follower when it sees a higher term, or the leader of its term. */
export function becomeFollower(state: RaftState, term: Term, leader: NodeId | null): void {
  assertInvariant(term >= state.currentTerm, "terms never go back", { from: state.currentTerm, to: term });
  if (term > state.currentTerm) enterTerm(state, term, null);
  // Figure 2: a higher term alone does not reset a follower's timer. A candidate with a shorter time-out and an older log
  // would otherwise keep it from ever campaigning.
  const waited = state.role === "follower" && leader === null ? state.electionElapsed : 0;
  leaveRole(state);
  state.electionElapsed = waited;
  state.role = "follower";
  state.leader = leader;
}

/** A leader steps down by its own decision, within its term. */
export function resign(state: RaftState, reason: LeaderLoss): void {
  becomeFollower(state, state.currentTerm, null);
  state.resignedFor = reason;
}

/** Thesis §9.6: polls the voters first, so that a partitioned server does not keep raising its term. */
export function becomePreCandidate(state: RaftState): void {
  leaveRole(state);
  state.role = "pre-candidate";
  // Clear the leader, or two pre-candidates would refuse each other to protect it.
  state.leader = null;
  state.votes.set(state.nodeId, true);
}

/** §5.2. Its own vote counts once it is durable: see `countOwnVote`. */
export function becomeCandidate(state: RaftState, transfer: boolean): void {
  leaveRole(state);
  enterTerm(state, (state.currentTerm + 1) as Term, state.nodeId);
  state.role = "candidate";
  state.leader = null;
  state.transferCandidacy = transfer;
  state.patience.beginCandidacy(state.ticks);
}

/** §5.3, §8: starts with an entry of its own term, without which nothing can be committed. */
export function becomeLeader(state: RaftState): void {
  assertInvariant(state.role === "candidate", "only a candidate becomes leader", { role: state.role });
  const previousLast = state.log.lastIndex;
  leaveRole(state);
  state.role = "leader";
  state.leader = state.nodeId;
  state.uncommittedBytes = state.log.bytesOf((state.commitIndex + 1) as LogIndex, previousLast);
  const beginsLog = previousLast === 0;
  const { machineVersionInitial = FIRST_MACHINE_VERSION } = state.options;
  const noop: Entry = {
    index: (previousLast + 1) as LogIndex,
    term: state.currentTerm,
    at: state.log.lastAt ?? state.snapshot?.at ?? (0 as Entry["at"]),
    type: "noop",
    session: state.hasBegun ? state.options.session : FOUNDING_ID,
    seq: 0,
    data: beginsLog ? encodeMachineVersion(machineVersionInitial) : new Uint8Array(0),
  };
  state.termStart = noop.index;
  appendAsLeader(state, [noop]);
  state.leaderships = withLeadership(state.leaderships, state.log, noop);
  trackMembers(state);
}

/** Appends entries to the leader's log and requests their write. */
export function appendAsLeader(state: RaftState, entries: EntryList): void {
  state.log.append(entries);
  state.out.append(entries);
  state.uncommittedBytes += bytesOf(entries);
}

/** A leader replicates to every member, learners included, and to those being removed until that is committed. */
export function trackMembers(state: RaftState): void {
  for (const { members } of [state.committedConfiguration, state.configuration]) {
    for (const { nodeId } of members) {
      if (nodeId === state.nodeId || state.progress.has(nodeId)) continue;
      state.progress.set(nodeId, new Progress(state.log.lastIndex));
    }
  }
}

/** Records the vote. It is persisted before the reply is sent. */
export function setVote(state: RaftState, votedFor: NodeId | null): void {
  if (state.votedFor === votedFor) return;
  state.votedFor = votedFor;
  issueHardState(state);
}

function enterTerm(state: RaftState, term: Term, votedFor: NodeId | null): void {
  state.currentTerm = term;
  state.votedFor = votedFor;
  state.verifiedIndex = 0 as LogIndex;
  state.acknowledgedIndex = 0 as LogIndex;
  state.leadershipsOfLeader = [];
  state.receivedRound = 0;
  state.answeredRound = 0;
  issueHardState(state);
}

function issueHardState(state: RaftState): void {
  state.out.hardState({ currentTerm: state.currentTerm, votedFor: state.votedFor });
}

/** Clears the state of the old role, and refuses the reads that wait for it. */
function leaveRole(state: RaftState): void {
  state.electionElapsed = 0;
  state.heartbeatElapsed = 0;
  state.electionTimeout =
    state.options.electionTicks + below(state.options.random, state.options.electionTicks);
  state.campaignAt = undefined;
  state.votes.clear();
  state.transferCandidacy = false;
  for (const read of state.forwardedReads.values()) state.out.read({ id: read.id, outcome: "refused" });
  state.forwardedReads.clear();
  for (const { origin } of state.reads) {
    if (origin.type === "local") state.out.read({ id: origin.id, outcome: "refused" });
  }
  for (const origin of state.readsAwaitingCommit) {
    if (origin.type === "local") state.out.read({ id: origin.id, outcome: "refused" });
  }
  state.reads = [];
  state.readsAwaitingCommit.length = 0;
  state.progress.clear();
  state.roundsSent.length = 0;
  state.timeoutNowSent = false;
  state.sessions.clear();
  state.digests.clear();
  if (state.transfer !== undefined) {
    state.out.event({ type: "TransferEnded", to: state.transfer.to, reason: "done" });
    state.transfer = undefined;
  }
}
