// Elections: RequestVote (§5.2, §5.4.1), PreVote (thesis §9.6), and leader stickiness (thesis §4.2.3).
import type { NodeId, Term } from "../units.ts";
import { isPromised } from "./lease.ts";
import type { PreVote, PreVoteReply, RequestVote, RequestVoteReply } from "./messages.ts";
import { majority } from "./quorum.ts";
import { below } from "./random.ts";
import type { RaftState } from "./raft-state.ts";
import { becomeCandidate, becomeLeader, becomePreCandidate, setVote } from "./roles.ts";

/** Starts a campaign after the election time-out (§5.2). */
export function campaign(state: RaftState): void {
  if (!state.options.preVote) return startElection(state, false);
  becomePreCandidate(state);
  for (const voter of state.voters) if (voter !== state.nodeId) poll(state, voter);
  if (hasMajority(state)) startElection(state, false);
}

function poll(state: RaftState, voter: NodeId): void {
  state.out.message(voter, {
    type: "PreVote",
    term: (state.currentTerm + 1) as Term,
    lastLogIndex: state.log.lastIndex,
    lastLogTerm: state.log.lastTerm,
  });
}

/**
 * Schedules an early campaign when the leader's process or machine seems to be dead. All followers notice at once, so each
 * gets a time slot, in id order, and campaigns at a random point in it. By then the previous follower has won or cannot
 * win. A message from the leader cancels the campaign. With slots of zero length, all campaign now, and `yieldTo`
 * decides between them.
 *
 * The leader may be alive if only the network failed. PreVote makes that harmless: a majority still receives its
 * heartbeats and refuses. Without PreVote, followers wait for the normal time-out.
 */
export function handleLeaderGone(state: RaftState, nodeId: NodeId): void {
  if (state.role !== "follower" || state.leader !== nodeId || !state.options.preVote) return;
  // The leader's lease depends on this node waiting.
  if (isPromised(state)) return;
  const { lostLeaderTicks, random } = state.options;
  if (lostLeaderTicks === 0) {
    if (state.promotable && state.fork === undefined) campaign(state);
    else state.campaignAt = state.ticks;
    return;
  }
  const turn = state.voters.filter((voter) => voter !== nodeId && voter < state.nodeId).length;
  state.campaignAt = state.ticks + 1 + 2 * turn * lostLeaderTicks + below(random, lostLeaderTicks);
}

/** §5.2: increments the term, votes for itself and requests votes. The requests are sent once the vote is durable. */
export function startElection(state: RaftState, transfer: boolean): void {
  becomeCandidate(state, transfer);
  const { lastIndex, lastTerm } = state.log;
  for (const voter of state.voters) {
    if (voter === state.nodeId) continue;
    state.out.message(voter, {
      type: "RequestVote",
      term: state.currentTerm,
      lastLogIndex: lastIndex,
      lastLogTerm: lastTerm,
      transfer,
    });
  }
}

/** Like any other vote, a candidate's own counts only when it is durable. */
export function countOwnVote(state: RaftState): void {
  if (state.role !== "candidate" || !state.out.hardStateDurable) return;
  state.votes.set(state.nodeId, true);
  if (hasMajority(state)) becomeLeader(state);
}

/**
 * Whether to ignore a vote request because the leader is alive. Otherwise a removed or partitioned server would depose
 * the leader repeatedly (thesis §4.2.3). A request with `transfer` passes, because the leader asked for it.
 *
 * A voter that takes the leader for dead does not protect it: that would only delay the election. This
 * affects liveness only, since an early vote is as safe as a late one (§5.4). If the leader is alive after all, the
 * voters that it reaches protect it, provided that they are a majority.
 */
export function protectsLeader(state: RaftState, message: PreVote | RequestVote): boolean {
  if (message.type === "RequestVote" && message.transfer) return false;
  // A candidate of an earlier term must learn our term. In our own term the vote may be promised.
  if (message.term < state.currentTerm) return false;
  if (isPromised(state)) return true;
  return (
    message.term > state.currentTerm &&
    state.options.checkQuorum &&
    state.leader !== null &&
    state.campaignAt === undefined &&
    state.electionElapsed < state.options.electionTicks
  );
}

/** Thesis §9.6: replies whether we would vote for the sender. Term, vote and role do not change. */
export function handlePreVote(state: RaftState, from: NodeId, message: PreVote): void {
  const couldVote = message.term > state.currentTerm || mayVoteFor(state, from);
  const isBehind = !state.log.isUpToDate(message.lastLogIndex, message.lastLogTerm);
  const granted = message.term >= state.currentTerm && couldVote && !isBehind;
  // A refusal carries our term. A server with a lower term must learn it, or it would campaign forever.
  const term = granted ? message.term : state.currentTerm;
  state.out.message(from, { type: "PreVoteReply", term, granted });
  if (state.role !== "pre-candidate") return;
  // The sender may have ignored our own poll, while it still protected the leader. Then neither of us would win.
  if (isBehind && !state.votes.has(from)) poll(state, from);
  if (granted && state.options.lostLeaderTicks === 0) yieldTo(state, from, message);
}

/**
 * Two pre-candidates that grant each other's poll would split the vote. So the one with the older log gives up this round,
 * or with equal logs the one with the higher id. It campaigns again soon, in case the other cannot win.
 */
function yieldTo(state: RaftState, rival: NodeId, { lastLogIndex, lastLogTerm }: PreVote): void {
  const hasSameLog = lastLogIndex === state.log.lastIndex && lastLogTerm === state.log.lastTerm;
  if (hasSameLog && state.nodeId < rival) return;
  state.campaignAt ??= state.ticks + 1 + state.options.heartbeatTicks;
}

/**
 * §5.2, §5.4.1: one vote per term, first come first served, and only for a log at least as up to date as ours.
 *
 * This is why a committed entry outlives its leader. A majority has the entry, and the next leader needs the votes of
 * a majority. Some node belongs to both, and it refuses a candidate that lacks the entry.
 */
export function handleRequestVote(state: RaftState, from: NodeId, message: RequestVote): void {
  const upToDate = state.log.isUpToDate(message.lastLogIndex, message.lastLogTerm);
  const granted = message.term === state.currentTerm && mayVoteFor(state, from) && upToDate;
  if (granted) {
    setVote(state, from);
    state.electionElapsed = 0;
  }
  state.out.message(from, { type: "RequestVoteReply", term: state.currentTerm, granted });
  if (state.role === "candidate" && message.term === state.currentTerm) breakTie(state, from);
}

/**
 * Two candidates of one term may have split the vote. The one with the lower id campaigns again soon, and the other
 * waits for its time-out, so they do not meet again. If either wins meanwhile, the change of role cancels this.
 */
function breakTie(state: RaftState, rival: NodeId): void {
  if (state.options.preVote && state.nodeId < rival)
    state.campaignAt ??= state.ticks + 2 * Math.max(1, state.options.lostLeaderTicks);
}

export function handlePreVoteReply(state: RaftState, from: NodeId, message: PreVoteReply): void {
  if (state.role !== "pre-candidate" || !message.granted || message.term !== state.currentTerm + 1) return;
  state.votes.set(from, true);
  const hasYielded = state.campaignAt !== undefined;
  if (hasMajority(state) && !hasYielded) startElection(state, false);
}

export function handleRequestVoteReply(state: RaftState, from: NodeId, message: RequestVoteReply): void {
  if (state.role === "pre-candidate" && message.granted) state.patience.noteLateVote(state.ticks);
  if (state.role !== "candidate" || !message.granted) return;
  state.votes.set(from, true);
  if (hasMajority(state)) becomeLeader(state);
}

/** The leader is transferring leadership to this node: start an election now (thesis §3.10). */
export function handleTimeoutNow(state: RaftState): void {
  if (state.role === "follower" && state.promotable) startElection(state, true);
}

function mayVoteFor(state: RaftState, candidate: NodeId): boolean {
  return state.votedFor === candidate || (state.votedFor === null && state.leader === null);
}

function hasMajority(state: RaftState): boolean {
  const all = state.voters;
  const granted = all.filter((voter) => state.votes.get(voter) === true).length;
  return granted >= majority(all.length);
}
