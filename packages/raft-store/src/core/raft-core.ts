// Raft as a deterministic function of its inputs: no clock, no disk, no socket, no Promise. All transitions happen
// inside one synchronous `step`, so the term cannot change between a decision and its message.
import type { LogIndex, NodeId, Term } from "../units.ts";
import { handleAppendEntries, acknowledgeDurable, rejectStaleAppend } from "./append-entries.ts";
import { advanceCluster, isImpostor, recordSender } from "./cluster.ts";
import { advanceCommit } from "./commitment.ts";
import type { CoreOptions, RecoveredState } from "./core-options.ts";
import type { Effects, Input } from "./effects.ts";
import {
  countOwnVote,
  handlePreVote,
  handlePreVoteReply,
  handleRequestVote,
  handleRequestVoteReply,
  handleTimeoutNow,
  handleLeaderGone,
  protectsLeader,
} from "./election.ts";
import type { Entry, EntryList, SnapshotMeta } from "./entry.ts";
import { checkAppend, type CommitRecord, commitRecordOf, type Fork } from "./fork.ts";
import { installSnapshot, handleSnapshotTaken } from "./install-snapshot.ts";
import { checkState, checkStep, type CoreView } from "./invariants.ts";
import { leaderLossOf } from "./leader-loss.ts";
import { leaseEnd } from "./lease.ts";
import { handleSpace } from "./low-space.ts";
import { needsVersionSnapshot, raiseMachineVersion } from "./machine-version.ts";
import { changeMembership, dropRemovedMembers } from "./membership.ts";
import type { Message } from "./messages.ts";
import { handleForward, handleForwardRejected, propose } from "./propose.ts";
import type { LogView } from "./raft-log.ts";
import { type IndexedConfiguration, RaftState } from "./raft-state.ts";
import { advanceReads, requestReadIndex, handleReadIndex, handleReadIndexReply } from "./read-index.ts";
import {
  slowestFollowerIndex,
  handleAppendEntriesReply,
  handleEntriesRead,
  handleSnapshotSent,
  handleUnreachable,
  replicate,
} from "./replication.ts";
import type { Role } from "./role.ts";
import { becomeFollower } from "./roles.ts";
import { countDigest, proposeDigest } from "./state-digest.ts";
import { noteStranded } from "./stranded-members.ts";
import { tick } from "./tick.ts";
import { advanceTransfer, beginTransfer } from "./transfer.ts";
import { appendVerdict } from "./verdict.ts";
import { UNNAMED } from "./configuration.ts";

export type { CoreOptions, RecoveredState } from "./core-options.ts";

export interface MemberStatus {
  readonly nodeId: NodeId;
  readonly address: string;
  readonly voter: boolean;
  /** On the leader only: how far the member's durable log is known to equal ours. */
  readonly matchIndex?: LogIndex;
  /** On the leader only: whether it has answered since the last quorum check, one election time-out ago at most. */
  readonly active?: boolean;
}

export interface CoreStatus {
  readonly role: Role;
  readonly term: Term;
  readonly leader: NodeId | null;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly durableIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  readonly members: readonly MemberStatus[];
}

export class RaftCore {
  readonly #state: RaftState;

  /** @throws RaftInvariantError if the recovered state is inconsistent */
  constructor(options: CoreOptions, recovered: RecoveredState) {
    this.#state = new RaftState(options, recovered);
    checkState(this.view());
  }

  /**
   * Processes one input and returns its effects. Perform them in the order given in core/README.md.
   *
   * @throws RaftInvariantError if an invariant is violated; the node must stop and never step again
   */
  step(input: Input): Effects {
    const state = this.#state;
    const before = this.view();
    const silentTicks = state.role === "follower" ? state.electionElapsed : 0;
    const wasGone = state.campaignAt !== undefined;
    state.resignedFor = undefined;
    state.monotonicMs = "monotonicMs" in input ? input.monotonicMs : undefined;
    const restore = this.#handle(input);
    this.#advanceLeader();
    const committed = this.#deliver();
    state.log.pack(state.deliveredIndex);
    const after = this.view();
    checkStep(before, input, after);
    checkState(after);
    if (after.role !== before.role) {
      state.out.event({ type: "RoleChanged", role: after.role, term: after.currentTerm });
    }
    if (
      after.leader !== before.leader ||
      (after.leader !== null && after.currentTerm !== before.currentTerm)
    ) {
      const reason = leaderLossOf(state, input, { silentTicks, wasGone });
      state.out.event({
        type: "LeaderChanged",
        leader: after.leader,
        term: after.currentTerm,
        ...(before.leader !== null && { loss: { reason, silentTicks } }),
      });
    }
    return state.out.finish(state.currentTerm, state.log.lastIndex, state.ticks, committed, restore);
  }

  /** The leader, if this node knows one. */
  get leader(): NodeId | null {
    return this.#state.leader;
  }

  /** Whether the cluster accepts commands, according to this node's log. */
  get hasBegun(): boolean {
    return this.#state.hasBegun;
  }

  /** Set while this node is fenced. */
  get fork(): Fork | undefined {
    return this.#state.fork;
  }

  /** What the driver should store now and then, and hand to the next process. */
  get commitRecord(): CommitRecord | undefined {
    return commitRecordOf(this.#state);
  }

  /** The name of the cluster's history; empty if it has none, and undefined while this node does not know it. */
  get history(): string | undefined {
    const { configuration, hasBegun } = this.#state;
    const { members, history } = configuration;
    return members.length === 0 || !hasBegun || history === UNNAMED ? undefined : (history ?? "");
  }

  /** Whether the driver should take a snapshot now, however short the log is. */
  get needsSnapshot(): boolean {
    return needsVersionSnapshot(this.#state);
  }

  /** The end of this node's lease, for checkers. */
  get leaseEnd(): number {
    return leaseEnd(this.#state);
  }

  /** The ticks for which this node has waited for a leader, and after how many it campaigns. For a picture of it. */
  get electionTimer(): { readonly elapsed: number; readonly timeout: number } {
    return { elapsed: this.#state.electionElapsed, timeout: this.#state.electionTimeout };
  }

  status(): CoreStatus {
    const { role, currentTerm: term, leader, log, out, commitIndex, snapshot, configuration } = this.#state;
    return {
      role,
      term,
      leader,
      firstIndex: (log.base.index + 1) as LogIndex,
      lastIndex: log.lastIndex,
      durableIndex: out.durableIndex,
      commitIndex,
      snapshotIndex: snapshot?.index ?? (0 as LogIndex),
      members: configuration.members.map((member) => this.#memberStatus(member)),
    };
  }

  /** The index that all responsive followers have reached. On a non-leader, the last index. */
  get slowestFollowerIndex(): LogIndex {
    return slowestFollowerIndex(this.#state);
  }

  /** A summary of the state, for checkers. */
  view(): CoreView {
    const state = this.#state;
    return {
      currentTerm: state.currentTerm,
      votedFor: state.votedFor,
      role: state.role,
      leader: state.leader,
      baseIndex: state.log.base.index,
      snapshotIndex: state.snapshot?.index ?? (0 as LogIndex),
      deliveredIndex: state.deliveredIndex,
      commitIndex: state.commitIndex,
      durableIndex: state.out.durableIndex,
      lastIndex: state.log.lastIndex,
    };
  }

  /** The latest snapshot. The log has every entry after it. */
  get snapshot(): SnapshotMeta | undefined {
    return this.#state.snapshot;
  }

  /** The in-memory log. */
  get log(): LogView {
    return this.#state.log;
  }

  /**
   * The configuration in force after `index`, which a snapshot at that index records. For an index before the latest
   * snapshot, returns that snapshot's configuration.
   */
  configurationAt(index: LogIndex): IndexedConfiguration {
    const oldest = this.#state.snapshot?.index ?? (0 as LogIndex);
    return this.#state.configurationAt(Math.max(index, oldest) as LogIndex);
  }

  #handle(input: Input): SnapshotMeta | undefined {
    const state = this.#state;
    switch (input.type) {
      case "tick":
        tick(state);
        return undefined;
      case "message":
        this.#receive(input);
        return undefined;
      case "propose":
        propose(state, input);
        return undefined;
      case "readIndex":
        requestReadIndex(state, input.id);
        return undefined;
      case "persisted":
        state.out.persisted(input.opId, state.currentTerm, state.log.lastIndex);
        countOwnVote(state);
        acknowledgeDurable(state);
        return undefined;
      case "snapshotReceived":
        return installSnapshot(state, input) ? input.snapshot : undefined;
      case "snapshotSent":
        handleSnapshotSent(state, input.to, input.index, input.ok);
        return undefined;
      case "snapshotTaken":
        handleSnapshotTaken(state, input);
        return undefined;
      case "entriesRead":
        handleEntriesRead(state, input);
        return undefined;
      case "changeMembership":
        changeMembership(state, input);
        return undefined;
      case "raiseVersion":
        raiseMachineVersion(state, input);
        return undefined;
      case "proposeDigest":
        proposeDigest(state, input);
        return undefined;
      case "appendVerdict":
        appendVerdict(state, input.verdict, input.now);
        return undefined;
      case "transfer":
        beginTransfer(state, input.to);
        return undefined;
      case "space":
        handleSpace(state, input.low);
        return undefined;
      case "stranded":
        noteStranded(state, input.nodeId);
        return undefined;
      case "unreachable":
        handleUnreachable(state, input.nodeId);
        return undefined;
      case "gone":
        if (input.nodeId === state.leader) state.goneAs = input.isSilent === true ? "silent" : "disconnected";
        handleLeaderGone(state, input.nodeId);
        return undefined;
      default:
        return input satisfies never;
    }
  }

  #receive({ from, sender, message, now }: Extract<Input, { type: "message" }>): void {
    const state = this.#state;
    if (isImpostor(state, from, sender, message)) return;
    if (message.type === "AppendEntries") checkAppend(state, from, message);
    if (state.fork !== undefined) return;
    const isVoteRequest = message.type === "PreVote" || message.type === "RequestVote";
    if (isVoteRequest && protectsLeader(state, message)) return;
    // §5.1: adopt a higher term. PreVote is the exception, because its term has not started yet.
    const hypothetical = message.type === "PreVote" || (message.type === "PreVoteReply" && message.granted);
    if (message.term > state.currentTerm && !hypothetical) {
      becomeFollower(state, message.term, message.type === "AppendEntries" ? from : null);
    }
    if (message.type === "AppendEntriesReply" && message.term === state.currentTerm)
      recordSender(state, from, sender);
    this.#dispatch(from, message, now);
  }

  #dispatch(from: NodeId, message: Message, now: Entry["at"]): void {
    const state = this.#state;
    const stale = message.term < state.currentTerm;
    switch (message.type) {
      case "PreVote":
        return handlePreVote(state, from, message);
      case "RequestVote":
        return handleRequestVote(state, from, message);
      case "AppendEntries":
        return stale ? rejectStaleAppend(state, from, message) : handleAppendEntries(state, from, message);
      // A read index stays valid after a change of term.
      case "ReadIndexReply":
        return handleReadIndexReply(state, message);
      // The proposal tracker checks the term.
      case "ForwardRejected":
        return handleForwardRejected(state, message);
      case "PreVoteReply":
        return handlePreVoteReply(state, from, message);
      case "RequestVoteReply":
        return stale ? undefined : handleRequestVoteReply(state, from, message);
      case "AppendEntriesReply":
        return stale ? undefined : handleAppendEntriesReply(state, from, message);
      case "Forward":
        return stale ? undefined : handleForward(state, from, message, now);
      case "ReadIndex":
        return stale ? undefined : handleReadIndex(state, from, message);
      case "DigestReport":
        return countDigest(state, from, message, now);
      case "TimeoutNow":
        return stale ? undefined : handleTimeoutNow(state);
      default:
        return message satisfies never;
    }
  }

  /** The leader's work at the end of each step: commit, reads, transfer, replication. */
  #advanceLeader(): void {
    const state = this.#state;
    if (state.role !== "leader") return;
    advanceCommit(state);
    advanceCluster(state);
    advanceReads(state);
    advanceTransfer(state);
    replicate(state);
    dropRemovedMembers(state);
  }

  /** Returns the next entries that are committed and locally durable. Each is returned once. */
  #deliver(): EntryList {
    const state = this.#state;
    const through = Math.min(state.commitIndex, state.out.durableIndex) as LogIndex;
    if (through <= state.deliveredIndex) return [];
    const entries = state.log.read((state.deliveredIndex + 1) as LogIndex, through);
    state.deliveredIndex = through;
    return entries;
  }

  #memberStatus(member: { nodeId: NodeId; address: string; voter: boolean }): MemberStatus {
    const state = this.#state;
    if (state.role !== "leader") return member;
    if (member.nodeId === state.nodeId)
      return { ...member, matchIndex: state.out.durableIndex, active: true };
    const progress = state.progress.get(member.nodeId);
    return progress ? { ...member, matchIndex: progress.matchIndex, active: progress.active } : member;
  }
}
