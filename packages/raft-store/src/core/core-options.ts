// The arguments of a `RaftCore`.
import type { NodeId } from "../units.ts";
import type { Configuration } from "./configuration.ts";
import type { EntryList, HardState, LogPosition, SnapshotMeta } from "./entry.ts";
import type { CommitRecord } from "./fork.ts";
import type { Random } from "./random.ts";

export interface CoreOptions {
  readonly nodeId: NodeId;
  /** A random safe integer of at least 1, new at every process start. */
  readonly session: number;
  /** The membership before any `config` entry. The same on every node of a new cluster. */
  readonly bootstrap: Configuration;
  /** The random name of this node's data directory. A leader without one writes no cluster entry (cluster.ts). */
  readonly incarnation?: string;
  /** Whether a new cluster accepts commands only after all first members have connected. */
  readonly beginsWithAll?: boolean;
  readonly random: Random;
  /** Ticks without a leader before campaigning: drawn again from [electionTicks, 2 × electionTicks) (§5.2). */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /**
   * When the leader's process dies, its followers campaign in turn. The first waits up to this many ticks; the others
   * follow, twice this many ticks apart. With 0, all campaign at once.
   */
  readonly lostLeaderTicks: number;
  /** Bound on one AppendEntries. At least one entry is always sent. */
  readonly appendBytesMax: number;
  /** Limits on unacknowledged appends per follower. */
  readonly inflightMessagesMax: number;
  readonly inflightBytesMax: number;
  /** Above this many uncommitted bytes the leader refuses proposals as `overloaded`. */
  readonly uncommittedBytesMax: number;
  /** A leader whose oldest write is unfinished for this many ticks steps down, if another voter's disk is faster. */
  readonly stallTicks: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /**
   * With lease reads: the minimum real duration of `electionTicks`. The node promises its vote for this long
   * (lease.ts).
   */
  readonly leaseMs?: number;
  /** With lease reads: by which fraction this node's clock may be slow. */
  readonly clockDrift?: number;
  /** For how many ticks an earlier process of this node may have promised its vote. */
  readonly promisedTicksAtStart?: number;
  /** The highest machine version that this program supports. Default: 1. */
  readonly machineVersionMax?: number;
  /** The machine version that this node writes into a new log. Default: 1. */
  readonly machineVersionInitial?: number;
}

/** The state recovered from storage at startup. */
export interface RecoveredState {
  readonly hardState: HardState;
  /** The latest snapshot, if any. The machine has been restored from it. */
  readonly snapshot?: SnapshotMeta;
  /** The position before the first of `entries`; {0, 0} if nothing was ever compacted. */
  readonly base: LogPosition;
  /** Contiguous after `base`; contains the snapshot's last entry unless `base` is that entry. */
  readonly entries: EntryList;
  /** What an earlier process knew to be committed. */
  readonly committed?: CommitRecord;
}
