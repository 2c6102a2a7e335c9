// The follower's side of AppendEntries (§5.3, Figure 2 "Receiver implementation").
import { assertInvariant } from "../errors.ts";
import type { LogIndex, NodeId } from "../units.ts";
import { commitTo } from "./commitment.ts";
import type { EntryList } from "./entry.ts";
import { withLeadership } from "./leaderships.ts";
import { promisedMs, promiseVote } from "./lease.ts";
import { appendConfigurations, truncateConfigurations } from "./membership-log.ts";
import type { AppendEntries } from "./messages.ts";
import type { RaftState } from "./raft-state.ts";
import { becomeFollower } from "./roles.ts";
import type { Run } from "./run.ts";
import { runsOf } from "./run-list.ts";

const NONE = 0 as LogIndex;

/** Rejects an append of an earlier term. The deposed leader must learn the new term, with or without PreVote. */
export function rejectStaleAppend(state: RaftState, from: NodeId, message: AppendEntries): void {
  reject(state, from, message, NONE, state.currentTerm);
}

export function handleAppendEntries(state: RaftState, from: NodeId, message: AppendEntries): void {
  assertInvariant(state.role !== "leader", "a term has one leader", { term: message.term, other: from });
  assertInvariant(state.leader === null || state.leader === from, "a term has one leader", {
    term: message.term,
    known: state.leader,
    other: from,
  });
  if (state.role !== "follower") becomeFollower(state, message.term, from);
  state.leader = from;
  state.electionElapsed = 0;
  state.campaignAt = undefined;
  if (message.leaderships !== undefined) state.leadershipsOfLeader = message.leaderships;
  promiseVote(state);
  state.receivedRound = Math.max(state.receivedRound, message.round);

  // Entries up to our commit index are known to match (§5.4, fork.ts), so skip them. This also handles appends that start in the
  // compacted part of our log.
  const startsBeforeCommit = message.prevLogIndex < state.commitIndex;
  const prevIndex = startsBeforeCommit ? state.commitIndex : message.prevLogIndex;
  const entries = message.entries.slice(prevIndex - message.prevLogIndex);

  if (!startsBeforeCommit && state.log.termAt(message.prevLogIndex) !== message.prevLogTerm) {
    // §5.3: reject, with a hint at the last index that may match. The leader then needs one probe per term at most.
    const hint = state.log.lastAtMost(message.prevLogIndex, message.prevLogTerm);
    const match = hint.index < state.commitIndex ? commitPosition(state) : hint;
    return reject(state, from, message, match.index, match.term);
  }

  appendNewEntries(state, entries);
  const last = (prevIndex + entries.length) as LogIndex;
  if (last > state.verifiedIndex) state.verifiedIndex = last;
  // Figure 2, rule 5: commit no further than this message has verified.
  commitTo(state, Math.min(message.leaderCommit, last) as LogIndex);

  // New entries are acknowledged once they are durable. Heartbeats and new rounds get an immediate reply.
  const nothingToWaitFor = message.entries.length === 0 || last <= state.out.durableIndex;
  if (nothingToWaitFor || state.receivedRound > state.answeredRound) acknowledge(state, from, last);
}

/** After a write completes, acknowledges the entries that have become durable. */
export function acknowledgeDurable(state: RaftState): void {
  if (state.role !== "follower" || state.leader === null) return;
  const durable = Math.min(state.verifiedIndex, state.out.durableIndex) as LogIndex;
  if (durable > state.acknowledgedIndex) acknowledge(state, state.leader, state.verifiedIndex);
}

/** §5.3: the log equals the leader's up to `verified`. Only the durable part is acknowledged. */
export function acknowledge(state: RaftState, to: NodeId, verified: LogIndex): void {
  const matchIndex = Math.min(verified, state.out.durableIndex) as LogIndex;
  state.acknowledgedIndex = Math.max(state.acknowledgedIndex, matchIndex) as LogIndex;
  state.answeredRound = state.receivedRound;
  state.out.message(to, {
    type: "AppendEntriesReply",
    machineVersion: state.machineVersionMax,
    promisedMs: promisedMs(state),
    lowSpace: state.lowSpace,
    term: state.currentTerm,
    success: true,
    round: state.receivedRound,
    matchIndex,
    rejectedIndex: NONE,
    hintIndex: NONE,
    hintTerm: 0 as AppendEntries["term"],
  });
}

function reject(
  state: RaftState,
  to: NodeId,
  message: AppendEntries,
  hintIndex: LogIndex,
  hintTerm: AppendEntries["term"],
): void {
  state.answeredRound = state.receivedRound;
  state.out.message(to, {
    type: "AppendEntriesReply",
    machineVersion: state.machineVersionMax,
    promisedMs: promisedMs(state),
    lowSpace: state.lowSpace,
    term: state.currentTerm,
    success: false,
    round: state.receivedRound,
    matchIndex: NONE,
    rejectedIndex: message.prevLogIndex,
    hintIndex,
    hintTerm,
  });
}

/** Figure 2, rules 3 and 4: only a conflict truncates the log. A shorter append does not. */
function appendNewEntries(state: RaftState, entries: EntryList): void {
  const from = firstNewIndex(state, entries);
  if (from === undefined) return;
  const fresh = entries.slice(from - (runsOf(entries)[0] as Run).index);
  if (from <= state.log.lastIndex) truncateLog(state, from);
  state.log.append(fresh);
  state.out.append(fresh);
  appendConfigurations(state, fresh);
  for (const run of runsOf(fresh))
    if (run.type === "noop") state.leaderships = withLeadership(state.leaderships, state.log, run);
}

/** The index of the first entry that is missing or has a different term. It may be in the middle of a run. */
function firstNewIndex({ log }: RaftState, entries: EntryList): LogIndex | undefined {
  for (const { index: first, lastIndex, term } of runsOf(entries)) {
    for (let index = first; index <= lastIndex; index++) if (log.termAt(index) !== term) return index;
  }
  return undefined;
}

function truncateLog(state: RaftState, index: LogIndex): void {
  assertInvariant(index > state.commitIndex, "a committed entry is never deleted", {
    index,
    commit: state.commitIndex,
  });
  state.log.truncateFrom(index);
  state.out.truncate(index);
  state.leaderships = state.leaderships.filter((each) => each.index < index);
  truncateConfigurations(state, index);
}

function commitPosition(state: RaftState): { index: LogIndex; term: AppendEntries["term"] } {
  const term = state.log.termAt(state.commitIndex);
  assertInvariant(term !== undefined, "the committed position is in the log", { commit: state.commitIndex });
  return { index: state.commitIndex, term };
}
