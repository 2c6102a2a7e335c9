import type { Role } from "./core/role.ts";
import type { Halt } from "./set-aside.ts";
import type { LogIndex, NodeId, Term, UnixMillis } from "./units.ts";

/** How a node sees itself and the cluster. */
export interface StoreStatus {
  readonly nodeId: NodeId;
  readonly role: Role;
  readonly term: Term;
  readonly leader: NodeId | null;
  readonly lastIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  /** Whether this node has caught up with what was committed when it started. */
  readonly ready: boolean;
  /** The first members that this node does not reach, while the new cluster waits for them. */
  readonly waitsFor: readonly NodeId[];
  /** Which version of the machine is in force after `appliedIndex`. */
  readonly machineVersion: number;
  /**
   * Names the history that indexes belong to. Each restore, each recovery and each new cluster gets a
   * new name. It is empty with `begin: "majority"` or from older releases, and undefined until this node knows it.
   */
  readonly history?: string | undefined;
  /** Messages that were skipped because a newer program sent them. */
  readonly unknownMessages: number;
  /** With `clockSkewMsMax`: this node's wall clock minus the median of the voters'. */
  readonly clockOffsetMs: number;
  /** With `setAside`: the entry at which this node is halted. */
  readonly halt?: Halt;
  /**
   * Set while this node is fenced, because `leader` lacks entries that the node has. Its log was committed at least up
   * to `commitIndex`, and ends at the time `lastAt`. It keeps its files, knows no leader and is not ready.
   */
  readonly fork?: { readonly leader: NodeId; readonly commitIndex: LogIndex; readonly lastAt: UnixMillis };
  /** Why this node cannot send pulses or cannot receive them, such as a UDP port that is taken. It runs on without them. */
  readonly pulseFailure?: string;
  readonly members: readonly StoreMember[];
}

/** A member, as a node sees it. */
export interface StoreMember {
  readonly nodeId: NodeId;
  readonly address: string;
  readonly voter: boolean;
  /** Whether this node has a connection to it; always true of itself. */
  readonly reachable: boolean;
  /** Whether its pulses reach this node. Absent for this node, with `pulses` off, and until a connection has shown it. */
  readonly hasPulse?: boolean;
  /** On the leader: how far its durable log equals the leader's. */
  readonly matchIndex?: LogIndex;
  /** On the leader: the age of the oldest entry that the member lacks, in milliseconds. */
  readonly lagMs?: number;
}
