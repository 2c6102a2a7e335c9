// Linearizable reads without a log entry (thesis §6.4). The leader records its commit index, confirms its leadership
// with a heartbeat round, and then replies.
import type { LogIndex, NodeId } from "../units.ts";
import { holdsLease, startRound } from "./lease.ts";
import type { ReadIndex, ReadIndexReply } from "./messages.ts";
import { quorumValue } from "./quorum.ts";
import type { RaftState, ReadOrigin } from "./raft-state.ts";

/** A cluster can wait for its first members for days, while readers keep asking. */
const WAITING_READS_MAX = 1_024;

/** Handles a local read request. A follower forwards it to the leader. */
export function requestReadIndex(state: RaftState, id: number): void {
  if (state.role === "leader") return enqueue(state, { type: "local", id });
  if (state.leader === null) return state.out.read({ id, outcome: "refused" });
  const request = state.nextReadRequest++;
  // The request or its reply may be lost, so it expires after an election time-out and can be retried.
  state.forwardedReads.set(request, { id, expiresAt: state.ticks + state.options.electionTicks });
  state.out.message(state.leader, {
    type: "ReadIndex",
    term: state.currentTerm,
    session: state.options.session,
    request,
  });
}

/** Handles a follower's request. A non-leader ignores it; the follower times out and retries. */
export function handleReadIndex(state: RaftState, from: NodeId, message: ReadIndex): void {
  if (state.role !== "leader") return;
  enqueue(state, { type: "remote", from, session: message.session, request: message.request });
}

/** The reply is valid in any term: the leader confirmed its leadership after the request was made. */
export function handleReadIndexReply(state: RaftState, message: ReadIndexReply): void {
  if (message.session !== state.options.session) return;
  const read = state.forwardedReads.get(message.request);
  if (read === undefined) return;
  state.forwardedReads.delete(message.request);
  state.out.read({ id: read.id, outcome: "ready", index: message.index });
}

export function expireForwardedReads(state: RaftState): void {
  for (const [request, read] of state.forwardedReads) {
    if (read.expiresAt > state.ticks) continue;
    state.forwardedReads.delete(request);
    state.out.read({ id: read.id, outcome: "refused" });
  }
}

/**
 * Runs at the end of each step. Once the leader has committed in its term, waiting reads get a read index and share one
 * new round. A read is answered when a majority has acknowledged its round.
 */
export function advanceReads(state: RaftState): void {
  if (state.role !== "leader") return;
  const mayServe = state.commitIndex >= state.termStart;
  if (mayServe && state.readsAwaitingCommit.length > 0 && state.isReadable) {
    const leased = holdsLease(state);
    // The round starts after the request arrived, so its replies prove leadership at a later time.
    if (!leased) startRound(state);
    for (const origin of state.readsAwaitingCommit) {
      if (leased) answer(state, origin, state.commitIndex);
      else state.reads.push({ index: state.commitIndex, round: state.round, origin });
    }
    state.readsAwaitingCommit.length = 0;
  }
  if (state.reads.length === 0) return;
  const confirmed = confirmedRound(state);
  const ready = state.reads.filter((read) => read.round <= confirmed);
  if (ready.length === 0) return;
  state.reads = state.reads.filter((read) => read.round > confirmed);
  for (const { origin, index } of ready) answer(state, origin, index);
}

function answer(state: RaftState, origin: ReadOrigin, index: LogIndex): void {
  if (origin.type === "local") return state.out.read({ id: origin.id, outcome: "ready", index });
  const { session, request } = origin;
  state.out.message(origin.from, {
    type: "ReadIndexReply",
    term: state.currentTerm,
    session,
    request,
    index,
  });
}

function enqueue(state: RaftState, origin: ReadOrigin): void {
  state.readsAwaitingCommit.push(origin);
  if (state.readsAwaitingCommit.length <= WAITING_READS_MAX) return;
  const oldest = state.readsAwaitingCommit.shift();
  if (oldest?.type === "local") state.out.read({ id: oldest.id, outcome: "refused" });
}

/** The latest round that a majority of voters has acknowledged, counting the leader. */
function confirmedRound(state: RaftState): number {
  return quorumValue(
    state.voters.map((voter) =>
      voter === state.nodeId ? state.round : (state.progress.get(voter)?.ackedRound ?? 0),
    ),
  );
}
