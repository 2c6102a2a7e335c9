// Leader Completeness (§5.4.3) assumes that no disk goes back in time. If a majority's disks do, they elect a leader
// that lacks committed entries, and plain Raft would overwrite the last copy of them, or splice the two logs.
//
// So a follower first compares what a leader says about its log with what the follower knows to be committed. On a
// contradiction it fences itself: it keeps its log, and neither follows, votes nor campaigns. Only facts about single
// entries are compared. Missing knowledge can therefore hide a fork, but never invent one.
import type { LogIndex, NodeId, Term, UnixMillis } from "../units.ts";
import type { LogPosition } from "./entry.ts";
import type { Leadership } from "./leaderships.ts";
import type { AppendEntries } from "./messages.ts";
import type { RaftState } from "./raft-state.ts";
import { becomeFollower } from "./roles.ts";
import { runsOf } from "./run-list.ts";

/** Why a node has fenced itself. */
export interface Fork {
  /** The leader whose log contradicts this node's. */
  readonly leader: NodeId;
  /** This node's log was committed at least up to here. */
  readonly commitIndex: LogIndex;
  /** The time of its last entry. */
  readonly lastAt: UnixMillis;
}

/** What a node stores so that it still recognizes a fork after a restart. An older record is valid too. */
export interface CommitRecord extends LogPosition {
  /** Every leader from this term on must have the entry. */
  readonly knownInTerm: Term;
  readonly leaderships: readonly Leadership[];
  readonly fork?: Fork | undefined;
}

/** Undefined until the cluster has begun, and while the term or a received snapshot is not durable yet. */
export function commitRecordOf(state: RaftState): CommitRecord | undefined {
  const index = Math.min(state.knownCommitIndex, state.out.durableIndex) as LogIndex;
  const term = state.log.termAt(index);
  if (term === undefined || !state.out.hardStateDurable || !state.hasBegun) return undefined;
  const leaderships = state.leaderships.filter((each) => each.index <= index);
  return { index, term, knownInTerm: state.currentTerm, leaderships, fork: state.fork };
}

/** Fences the node if the append reveals a fork, and lifts the fence for a leader of the node's own history. */
export function checkAppend(state: RaftState, from: NodeId, message: AppendEntries): void {
  const isStale = message.term < state.currentTerm;
  if (isStale && state.leader !== null) return;
  const { leaderships = [] } = message;
  // A deposed leader's uncommitted entries may differ from ours. Its committed ones may not.
  const through = isStale ? message.leaderCommit : Number.POSITIVE_INFINITY;
  const differs = (index: number, term: Term): boolean => index <= through && contradicts(state, index, term);
  const isFork =
    differs(message.prevLogIndex, message.prevLogTerm) ||
    runsOf(message.entries).some((run) => differs(run.index, run.term) || differs(run.lastIndex, run.term)) ||
    leaderships.some(
      (each) =>
        differs(each.index, each.term) ||
        differs(each.index - 1, each.previousTerm) ||
        reusesTerm(state, each),
    );
  if (isFork) fence(state, from);
  else if (state.fork !== undefined && !isStale && sharesLastLeadership(state, leaderships))
    state.fork = undefined;
}

/** Fences the node if the last entry of its leader's snapshot reveals a fork. */
export function checkSnapshot(state: RaftState, from: NodeId, { index, term }: LogPosition): void {
  if (contradicts(state, index, term)) fence(state, from);
}

/** Whether a log with this entry lacks one of our committed entries. Terms never decrease along a log. */
function contradicts({ log, knownCommitIndex }: RaftState, index: number, term: Term): boolean {
  if (index > knownCommitIndex) return term < (log.termAt(knownCommitIndex) as Term);
  return index < log.base.index ? term > log.base.term : term !== log.termAt(index as LogIndex);
}

/** This also covers entries that we do not know to be committed, because Raft would take them for the leader's. */
function reusesTerm({ leaderships }: RaftState, { term, index, id }: Leadership): boolean {
  return leaderships.some((own) => own.term === term && (own.id !== id || own.index !== index));
}

function sharesLastLeadership({ leaderships, log }: RaftState, theirs: readonly Leadership[]): boolean {
  const last = leaderships.at(-1);
  return last?.term === log.lastTerm && last.id !== 0 && theirs.some(({ term }) => term === last.term);
}

function fence(state: RaftState, leader: NodeId): void {
  // Until a new cluster has begun, its log has no command, and its members may still replace their disks.
  if (state.fork !== undefined || !state.hasBegun) return;
  becomeFollower(state, state.currentTerm, null);
  const lastAt = state.log.lastAt ?? state.snapshot?.at ?? (0 as UnixMillis);
  state.fork = { leader, commitIndex: state.knownCommitIndex, lastAt };
  state.out.event({ type: "ForkFound", leader, commitIndex: state.knownCommitIndex });
}
