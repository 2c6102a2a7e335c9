// Reads without a round of messages (thesis §6.4.1), where its owner trusts the clocks: a leader that a majority has
// answered lately knows that they will vote for nobody else for a while, and so that nothing is committed without it.
//
// The argument. The leader sent a round at time s. A voter that answers it has received it after s. From then on it votes
// for nobody, itself included, for the time that its answer names. It keeps that promise in later terms and over a restart.
// So nobody else is elected while the promises of a majority last, whatever time-out each member has. The exception is an
// election that the leader has asked for: after that it does not use its lease again in the term.
import type { AppendEntriesReply } from "./messages.ts";
import type { Progress } from "./progress.ts";
import { quorumValue } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";

/** A round and when it was sent, in milliseconds of the monotonic clock, read before the first message of it left. */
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

/** What this member promises with every answer. */
export function promisedMs({ options }: RaftState): number {
  return options.checkQuorum ? (options.leaseMs ?? 0) : 0;
}

/** The leader has just been heard: for an election time-out nobody else gets this vote. */
export function promiseVote(state: RaftState): void {
  if (promisedMs(state) === 0) return;
  state.promisedUntil = Math.max(state.promisedUntil, state.ticks + state.options.electionTicks);
}

/** Whether this vote is promised to a leader, of whatever term. */
export function isPromised(state: RaftState): boolean {
  return state.ticks < state.promisedUntil;
}

/** The leader counts a promise from the time when it sent the round. */
export function notePromise(state: RaftState, progress: Progress, reply: AppendEntriesReply): void {
  const sent = state.roundsSent.findLast(({ round }) => round <= reply.round);
  if (sent === undefined) return;
  const until = sent.at + reply.promisedMs * (1 - (state.options.clockDrift ?? 0));
  progress.promisedUntilMs = Math.max(progress.promisedUntilMs, until);
}

/** Nobody else can be elected before this time of the leader's monotonic clock. */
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
