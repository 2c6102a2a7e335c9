// The messages between cores: Figure 2's RPCs and the thesis's extensions. The transport identifies the sender, so
// `from` replaces the paper's `leaderId` and `candidateId`.
import type { LogIndex, Term } from "../units.ts";
import type { EntryList } from "./entry.ts";
import type { Leadership } from "./leaderships.ts";

/** Asks "would you vote for me in `term`?" without changing any state (thesis §9.6). */
export interface PreVote {
  readonly type: "PreVote";
  /** The term the sender would campaign in: its own plus one. */
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface PreVoteReply {
  readonly type: "PreVoteReply";
  /** If granted, the term that was asked about; if not, the voter's own term. */
  readonly term: Term;
  readonly granted: boolean;
}

/** §5.2, §5.4.1 */
export interface RequestVote {
  readonly type: "RequestVote";
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /** The old leader asked for this election, so voters need not protect it (thesis §3.10, §4.2.3). */
  readonly transfer: boolean;
}

export interface RequestVoteReply {
  readonly type: "RequestVoteReply";
  readonly term: Term;
  readonly granted: boolean;
}

/** §5.3. Without entries it is a heartbeat, which still carries the commit index and the round. */
export interface AppendEntries {
  readonly type: "AppendEntries";
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly leaderCommit: LogIndex;
  /** The leader's latest heartbeat round, a counter that only increases. The reply echoes it (thesis §6.4). */
  readonly round: number;
  readonly entries: EntryList;
  /** The latest leaderships in the sender's log. They are sent until the follower accepts an append (fork.ts). */
  readonly leaderships?: readonly Leadership[];
}

export interface AppendEntriesReply {
  readonly type: "AppendEntriesReply";
  readonly term: Term;
  readonly success: boolean;
  /** The highest `round` seen from this leader. */
  readonly round: number;
  /** On success: everything up to here equals the leader's log and is durable. Otherwise 0. */
  readonly matchIndex: LogIndex;
  /** On refusal: the `prevLogIndex` refused. Otherwise 0. */
  readonly rejectedIndex: LogIndex;
  /** On refusal: the highest index at which the logs may agree, and its term here (§5.3, "optimized to reduce"). */
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
  /** The highest machine version that the sender supports. */
  readonly machineVersion: number;
  /** How long after receiving `round` the sender votes for no other node, in milliseconds; 0 without lease reads. */
  readonly promisedMs: number;
  /** The sender's disk is nearly full: it should not lead. */
  readonly lowSpace: boolean;
}

/** A proposed command. */
export interface Proposal {
  readonly seq: number;
  readonly data: Uint8Array;
}

/** A follower's proposals for the leader of `term`. Any other node, or a leader of another term, ignores them. */
export interface Forward {
  readonly type: "Forward";
  readonly term: Term;
  readonly session: number;
  /** Every seq below this is settled at the proposer and will not be sent again. */
  readonly settledBelow: number;
  readonly proposals: readonly Proposal[];
}

export type ForwardRejectedReason = "overloaded" | "transferring" | "low-space";

/** The leader of `term` did not append these and never will in that term. */
export interface ForwardRejected {
  readonly type: "ForwardRejected";
  readonly term: Term;
  readonly session: number;
  readonly seqs: readonly number[];
  readonly reason: ForwardRejectedReason;
}

/** A follower asks the leader for a linearizable read point (thesis §6.4). */
export interface ReadIndex {
  readonly type: "ReadIndex";
  readonly term: Term;
  /** Session and request number identify the read, so that a reply meant for an earlier process is ignored. */
  readonly session: number;
  readonly request: number;
}

export interface ReadIndexReply {
  readonly type: "ReadIndexReply";
  readonly term: Term;
  readonly session: number;
  readonly request: number;
  readonly index: LogIndex;
}

/** Tells a caught-up follower to campaign at once (thesis §3.10). */
export interface TimeoutNow {
  readonly type: "TimeoutNow";
  readonly term: Term;
}

/** The digest of the sender's machine after entry `index`, for the leader to compare (state-digest.ts). */
export interface DigestReport {
  readonly type: "DigestReport";
  readonly term: Term;
  readonly index: LogIndex;
  readonly digest: Uint8Array;
}

export type Message =
  | PreVote
  | PreVoteReply
  | RequestVote
  | RequestVoteReply
  | AppendEntries
  | AppendEntriesReply
  | Forward
  | ForwardRejected
  | ReadIndex
  | ReadIndexReply
  | TimeoutNow
  | DigestReport;
