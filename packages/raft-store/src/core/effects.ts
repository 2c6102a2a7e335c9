// The core's interface: the events that it consumes (Input) and the work that it requests (Effects).
import type { LogIndex, NodeId, Term, UnixMillis } from "../units.ts";
import type { Configuration } from "./configuration.ts";
import type { EntryList, HardState, SnapshotMeta, LogPart } from "./entry.ts";
import type { LeaderLoss } from "./leader-loss.ts";
import type { Message, Proposal } from "./messages.ts";
import type { Role } from "./role.ts";
import type { StateDigest } from "./state-digest.ts";
import type { Verdict } from "./verdict.ts";

/** `monotonicMs` is this node's monotonic clock, read before the step. Only lease reads need it. */
export type Input =
  /** One unit of logical time has passed. */
  | { readonly type: "tick"; readonly monotonicMs?: number }
  /** A message from a member. `now` is this node's clock, used to stamp forwarded commands. */
  | {
      readonly type: "message";
      readonly from: NodeId;
      readonly sender?: Sender | undefined;
      readonly message: Message;
      readonly now: UnixMillis;
      readonly monotonicMs?: number;
    }
  /**
   * Commands of this process. Appended by a leader, forwarded by a follower; the outcome of each is in
   * `Effects.proposals`. `resendIn` marks a resend of seqs already sent in that term: it is ignored in any other term,
   * and the leader drops duplicates.
   */
  | {
      readonly type: "propose";
      readonly proposals: readonly Proposal[];
      /** Every seq below this has been settled here (see `ProposalTracker.settledBelow`). */
      readonly settledBelow: number;
      readonly now: UnixMillis;
      readonly resendIn?: Term;
    }
  /** Asks for a linearizable read point; `id` is the driver's own, unique within the process. */
  | { readonly type: "readIndex"; readonly id: number; readonly monotonicMs?: number }
  /** Every persist operation up to and including `opId` is durable. */
  | { readonly type: "persisted"; readonly opId: number }
  /** A whole snapshot of the leader of `term` has arrived and is staged; `Effects.persist` says whether to use it. */
  | {
      readonly type: "snapshotReceived";
      readonly from: NodeId;
      readonly term: Term;
      readonly snapshot: SnapshotMeta;
    }
  /** The snapshot stream to `to` has ended. With `ok`, the follower has the whole snapshot at `index`. */
  | { readonly type: "snapshotSent"; readonly to: NodeId; readonly index: LogIndex; readonly ok: boolean }
  /**
   * The driver has made this snapshot durable; the log up to `compactThrough` may be dropped from memory. Entries after
   * `readableAfter` stay on the disk for followers: `Effects.entriesNeeded` asks for them.
   */
  | {
      readonly type: "snapshotTaken";
      readonly snapshot: SnapshotMeta;
      readonly compactThrough: LogIndex;
      readonly readableAfter?: LogIndex;
    }
  /** The response to `Effects.entriesNeeded`. `part` is absent if the entries have been deleted from the disk. */
  | {
      readonly type: "entriesRead";
      readonly to: NodeId;
      readonly after: LogIndex;
      readonly part?: LogPart;
    }
  /** One member is added as a learner, promoted, demoted or removed; leader only (thesis §4). */
  | {
      readonly type: "changeMembership";
      readonly id: number;
      readonly change: MembershipChange;
      readonly now: UnixMillis;
    }
  /** Appends an entry that raises the machine version; leader only (machine-version.ts). */
  | {
      readonly type: "raiseVersion";
      readonly id: number;
      readonly version: number;
      readonly now: UnixMillis;
    }
  /** The digest of the machine at an index, for the leader to compare (state-digest.ts). */
  | { readonly type: "proposeDigest"; readonly digest: StateDigest; readonly now: UnixMillis }
  /** Logs what becomes of a failed entry; leader only (verdict.ts). */
  | { readonly type: "appendVerdict"; readonly verdict: Verdict; readonly now: UnixMillis }
  /** Leadership is handed to `to`, or to the most caught-up voter; leader only (thesis §3.10). */
  | { readonly type: "transfer"; readonly to?: NodeId }
  /** Whether the disk is nearly full. */
  | { readonly type: "space"; readonly low: boolean }
  /** A member reports that it cannot apply an entry that stands (stranded-members.ts). */
  | { readonly type: "stranded"; readonly nodeId: NodeId }
  /** The connection to a member broke, so messages in flight may be lost. */
  | { readonly type: "unreachable"; readonly nodeId: NodeId }
  /**
   * A member is probably dead: all connections to and from it have closed or, with `isSilent`, its pulses and messages have
   * stopped. It is only a hint, and may be wrong.
   */
  | { readonly type: "gone"; readonly nodeId: NodeId; readonly isSilent?: boolean };

/** The process that sent a message, as identified by the transport. */
export interface Sender {
  readonly incarnation: string;
}

export type MembershipChange =
  | { readonly type: "add-learner"; readonly nodeId: NodeId; readonly address: string }
  | { readonly type: "promote"; readonly nodeId: NodeId }
  | { readonly type: "demote"; readonly nodeId: NodeId }
  | { readonly type: "remove"; readonly nodeId: NodeId }
  /** The member has a new address. The leader detects this itself. */
  | { readonly type: "move"; readonly nodeId: NodeId; readonly address: string };

/**
 * One write to the log and its hard state. Operations are performed in the order they are issued (one FIFO
 * queue), each whole or not at all in the order of its fields; several may share one sync.
 */
export interface PersistOp {
  /** 1, 2, 3 … within the process. */
  readonly opId: number;
  /** The core's term when it issued the operation. */
  readonly term: Term;
  /** Term and vote, one record. */
  readonly hardState?: HardState | undefined;
  /** Install the staged snapshot; the log is empty then and continues after it. */
  readonly snapshot?: SnapshotMeta | undefined;
  /** Delete every entry from this index on, before appending. */
  readonly truncateFrom?: LogIndex | undefined;
  /** Contiguous with the log that remains after truncation. */
  readonly entries: EntryList;
}

/** A follower needs entries that are on disk but not in memory. */
export interface EntriesNeeded {
  readonly to: NodeId;
  readonly after: LogIndex;
}

export interface Envelope {
  readonly to: NodeId;
  readonly message: Message;
}

/** Why a proposal was refused. Nothing was appended. */
export type RefusedReason = "no-leader" | "overloaded" | "transferring" | "low-space";

export type ProposalOutcome =
  /** Appended here, or forwarded to the leader of `term`. Applying the log decides the result (core/proposals.ts). */
  | { readonly seq: number; readonly outcome: "sent"; readonly term: Term }
  /** Not appended. `term` is the term of the refusal. */
  | {
      readonly seq: number;
      readonly outcome: "refused";
      readonly term: Term;
      readonly reason: RefusedReason;
    };

export type ReadOutcome =
  /** Once `index` is applied here, a read sees every write acknowledged before the read was asked for. */
  | { readonly id: number; readonly outcome: "ready"; readonly index: LogIndex }
  /** No leader, or leadership was lost meanwhile: ask again. */
  | { readonly id: number; readonly outcome: "refused" };

export type MembershipOutcome =
  | { readonly id: number; readonly outcome: "appended"; readonly index: LogIndex; readonly term: Term }
  | {
      readonly id: number;
      readonly outcome: "refused";
      readonly reason:
        | "not-leader"
        | "in-progress"
        /** The leader is writing the first cluster entries, or waits for members to do so. */
        | "starting"
        | "invalid"
        | "not-caught-up"
        | "transferring"
        | "unsupported";
    };

/** Past-tense facts for the log, the metrics and the trace. */
export type CoreEvent =
  | { readonly type: "RoleChanged"; readonly role: Role; readonly term: Term }
  | {
      readonly type: "LeaderChanged";
      readonly leader: NodeId | null;
      readonly term: Term;
      /** If the node had a leader before: why that has ended, and how long it had received nothing from it. */
      readonly loss?: { readonly reason: LeaderLoss; readonly silentTicks: number };
    }
  | { readonly type: "ConfigurationChanged"; readonly index: LogIndex; readonly configuration: Configuration }
  | {
      readonly type: "SnapshotRefused";
      readonly index: LogIndex;
      readonly reason: "stale-term" | "behind-commit";
    }
  /** The voters that answer have different states, and none has a majority. The leader must stop. */
  | {
      readonly type: "DigestsTied";
      readonly index: LogIndex;
      readonly digests: ReadonlyMap<NodeId, Uint8Array>;
    }
  /** The node has fenced itself (fork.ts). */
  | { readonly type: "ForkFound"; readonly leader: NodeId; readonly commitIndex: LogIndex }
  /** A follower rejects entries that it had acknowledged to this leader: it lost part of its log. Reported once. */
  | { readonly type: "LogRegressed"; readonly nodeId: NodeId; readonly matchIndex: LogIndex }
  | {
      readonly type: "TransferEnded";
      readonly to: NodeId;
      readonly reason: "done" | "expired" | "impossible";
    };

/** The work that one step requests. Lists are empty rather than absent, so that a driver needs no branches. */
export interface Effects {
  /** Enqueue on the storage queue; report with `persisted`. */
  readonly persist?: PersistOp | undefined;
  /**
   * Send these now, in order per member, and drop any that cannot be sent. They need not wait for the disk: the core
   * holds each message back until the state that it reports is durable.
   */
  readonly send: readonly Envelope[];
  /**
   * Restore the machine from this snapshot: after the operation that installs it is durable, and before applying
   * `committed`. Entries queued earlier must be applied before the restore, or dropped.
   */
  readonly restore?: SnapshotMeta | undefined;
  /** Apply in order, after all earlier entries. Each is committed, durable on this node, and delivered once. */
  readonly committed: EntryList;
  readonly proposals: readonly ProposalOutcome[];
  readonly reads: readonly ReadOutcome[];
  readonly membership: readonly MembershipOutcome[];
  /** Members that lag behind the log's start: stream them the latest snapshot, then report `snapshotSent`. */
  readonly snapshotsNeeded: readonly NodeId[];
  /** Read up to one message's worth of entries after each index, and respond with `entriesRead`. */
  readonly entriesNeeded: readonly EntriesNeeded[];
  readonly events: readonly CoreEvent[];
}
