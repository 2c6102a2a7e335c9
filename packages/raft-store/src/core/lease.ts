// Lease reads (thesis §6.4.1) skip the heartbeat round and rely on clocks instead. Voters that have recently replied to
// the leader vote for no other node for a while, so no other leader can commit.
//
// Why this is safe: the leader sends a round at time s, so a voter receives it after s. The voter's reply states a
// duration during which it grants no vote, not even to itself. It keeps this promise across terms and restarts. So no
// other node is elected while the promises of a majority last, even if the members' time-outs differ. The exception is
// a leadership transfer: after TimeoutNow, the leader does not use its lease again in that term.
import type { AppendEntriesReply } from "./messages.ts";
import type { Progress } from "./progress.ts";
import { quorumValue } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";

/** A heartbeat round and its send time: the monotonic clock in milliseconds, read before its first message was sent. */
export interface SentRound {
  readonly round: number;
  readonly at: number;
}

/** Every message to a follower carries the new round from here on. */
export function startRound(state: RaftState): void {
  state.round++;
  const { monotonicMs: at, roundsSent } = state;
  const { leaseMs } = state.options;
  if (leaseMs === undefined || at === undefined) return;
  while (roundsSent[0] !== undefined && at - roundsSent[0].at >= leaseMs) roundsSent.shift();
  roundsSent.push({ round: state.round, at });
}

/** How long this node promises, in each reply, to withhold its vote. */
export function promisedMs({ options }: RaftState): number {
  return options.checkQuorum ? (options.leaseMs ?? 0) : 0;
}

/** Called on each append from the leader: withholds the vote for one election time-out. */
export function promiseVote(state: RaftState): void {
  if (promisedMs(state) === 0) return;
  state.promisedUntil = Math.max(state.promisedUntil, state.ticks + state.options.electionTicks);
}

/** Whether this vote is promised to a leader, of whatever term. */
export function isPromised(state: RaftState): boolean {
  return state.ticks < state.promisedUntil;
}

/** The leader counts a promise from the time when it sent the round. */
export function recordPromisedVote(state: RaftState, progress: Progress, reply: AppendEntriesReply): void {
  const sent = state.roundsSent.findLast(({ round }) => round <= reply.round);
  if (sent === undefined) return;
  const until = sent.at + reply.promisedMs * (1 - (state.options.clockDrift ?? 0));
  progress.promisedUntilMs = Math.max(progress.promisedUntilMs, until);
}

/** The end of the lease, on the leader's monotonic clock. No other node can be elected before it. */
export function leaseEnd(state: RaftState): number {
  if (state.role !== "leader" || promisedMs(state) === 0) return -Infinity;
  if (state.transfer !== undefined || state.timeoutNowSent) return -Infinity;
  return quorumValue(
    state.voters.map((voter) =>
      voter === state.nodeId ? Infinity : (state.progress.get(voter)?.promisedUntilMs ?? -Infinity),
    ),
  );
}

export function holdsLease(state: RaftState): boolean {
  return state.monotonicMs !== undefined && state.monotonicMs < leaseEnd(state);
}
