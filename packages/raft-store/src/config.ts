import type { CoreOptions } from "./core/core-options.ts";
import { RaftError } from "./errors.ts";

/** What may be tuned. Durations in milliseconds, sizes in bytes. */
export interface RaftTuning {
  /** The unit of Raft's time. */
  readonly tickMs?: number;
  /** Longest silence of a leader that has nothing to say. */
  readonly heartbeatMs?: number;
  /**
   * Shortest silence after which a follower stands for election; each draws between this and its double. Well above
   * the pauses that garbage collection and busy processors put into a Node.js process.
   */
  readonly electionTimeoutMs?: number;
  /**
   * Longest wait before the first follower stands for election once every connection to the leader has closed, as when
   * its process dies; each further one has its turn twice as much later. It should cover the round trips and syncs of an
   * election. With `preVote` only.
   */
  readonly lostLeaderMs?: number;
  /** Commands refused as overloaded from here on: bytes of this process's that are not settled. */
  readonly inFlightBytesMax?: number;
  /** Bytes that a leader has taken from everybody and not committed, beyond which it refuses more. */
  readonly uncommittedBytesMax?: number;
  /** Entries sent in one message. */
  readonly appendBytesMax?: number;
  /**
   * Sent to one follower and not acknowledged. All of it may be made in one turn, when a follower that is late has said where
   * it is: at 200 bytes an entry, two milliseconds for a megabyte.
   */
  readonly pipelineBytesMax?: number;
  readonly pipelineMessagesMax?: number;
  /** Longest command. */
  readonly commandBytesMax?: number;
  /** A snapshot is taken when the log has grown by this much since the last one … */
  readonly snapshotAfterBytes?: number;
  /**
   * … and by this much of that one's size, so that a large state is not written over and over for a little log (thesis
   * §5.1.3). 0: its size does not matter.
   */
  readonly snapshotAfterShare?: number;
  /** The highest rate at which a node sends snapshots to all followers together, and at which it writes its own. */
  readonly snapshotBytesPerSecond?: number;
  /** Bytes of log kept before a snapshot, so that a slow follower does not need the snapshot. */
  readonly trailingLogBytes?: number;
  /** Size of a log file. */
  readonly segmentBytes?: number;
  /**
   * With less than this free on the file system of the data, a leader refuses commands (`RAFT_LOW_SPACE`), and hands
   * over to a voter that has more, if there is one; reads and elections continue. 0: it writes until the disk is full,
   * which ends the node.
   */
  readonly lowSpaceBytes?: number;
  /** The default time-out of submit, readBarrier and appliedAtLeast. */
  readonly timeoutMs?: number;
  /**
   * Whether a leader that a majority has answered lately answers reads without asking them again. Off by default, as it
   * rests on clocks: see `maxClockDriftPpm`. A lease needs it on the leader and on a majority. Needs
   * `checkQuorum`; gives up the fast election of `lostLeaderMs`.
   */
  readonly leaseReads?: boolean;
  /**
   * With `leaseReads`: how far the rate of this node's monotonic clock may be from true time, in millionths. A machine
   * that is suspended as a whole, and whose clock stands still meanwhile, is beyond any bound.
   */
  readonly maxClockDriftPpm?: number;
  /**
   * How far this node's time stamps may be from the median of the voters' clocks, in milliseconds. With 0 it uses its
   * own clock. See driver/cluster-time.ts.
   */
  readonly clockSkewMsMax?: number;
  /** Replicas compare a digest of the machine at every multiple of this log index, if the machine has one; at least 2. */
  readonly digestEveryEntries?: number;
  /** Whether candidates ask first if they could win (thesis §9.6). */
  readonly preVote?: boolean;
  /** Whether a leader that hears no majority steps down (thesis §6.2). */
  readonly checkQuorum?: boolean;
}

export type ResolvedTuning = Required<RaftTuning>;

export const DEFAULT_TUNING: ResolvedTuning = {
  tickMs: 10,
  heartbeatMs: 50,
  electionTimeoutMs: 500,
  lostLeaderMs: 20,
  inFlightBytesMax: 32 << 20,
  uncommittedBytesMax: 64 << 20,
  appendBytesMax: 256 << 10,
  pipelineBytesMax: 2 << 20,
  pipelineMessagesMax: 64,
  commandBytesMax: 8 << 20,
  snapshotAfterBytes: 64 << 20,
  snapshotAfterShare: 0.25,
  snapshotBytesPerSecond: 64 << 20,
  trailingLogBytes: 16 << 20,
  segmentBytes: 16 << 20,
  lowSpaceBytes: 0,
  timeoutMs: 5000,
  leaseReads: false,
  maxClockDriftPpm: 10_000,
  clockSkewMsMax: 0,
  digestEveryEntries: 1000,
  preVote: true,
  checkQuorum: true,
};

const MAY_BE_ZERO: ReadonlySet<string> = new Set<keyof RaftTuning>([
  "lowSpaceBytes",
  "clockSkewMsMax",
  "snapshotAfterShare",
]);

/** @throws RaftError `RAFT_CONFIG_INVALID` */
export function resolveTuning(tuning: RaftTuning): ResolvedTuning {
  const given = Object.entries(tuning).filter(([, value]) => value !== undefined);
  const resolved: ResolvedTuning = { ...DEFAULT_TUNING, ...Object.fromEntries(given) };
  for (const [name, value] of Object.entries(resolved)) {
    if (value === 0 && MAY_BE_ZERO.has(name)) continue;
    if (typeof value === "number" && !(Number.isFinite(value) && value > 0)) {
      throw new RaftError("RAFT_CONFIG_INVALID", `${name} must be a positive number, not ${value}`);
    }
  }
  const { tickMs, heartbeatMs, electionTimeoutMs } = resolved;
  if (heartbeatMs < tickMs) throw new RaftError("RAFT_CONFIG_INVALID", "heartbeatMs must be at least tickMs");
  if (electionTimeoutMs < 3 * heartbeatMs) {
    throw new RaftError("RAFT_CONFIG_INVALID", "electionTimeoutMs must be at least three times heartbeatMs");
  }
  if (resolved.leaseReads && !resolved.checkQuorum)
    throw new RaftError("RAFT_CONFIG_INVALID", "leaseReads needs checkQuorum");
  // A lease must outlast a heartbeat, after the drift of two clocks.
  const driftMs = (electionTimeoutMs * resolved.maxClockDriftPpm) / 1e6;
  if (resolved.leaseReads && leaseMsOf(resolved) - driftMs <= heartbeatMs) {
    throw new RaftError(
      "RAFT_CONFIG_INVALID",
      "electionTimeoutMs leaves no room for a lease: it has to be longer, or maxClockDriftPpm less",
    );
  }
  const { digestEveryEntries } = resolved;
  // At 1 each digest would be the reason for the next.
  if (!Number.isSafeInteger(digestEveryEntries) || digestEveryEntries < 2)
    throw new RaftError("RAFT_CONFIG_INVALID", "digestEveryEntries must be a whole number of at least 2");
  return resolved;
}

/** Counted for each command that is in flight, besides its bytes. */
export const COMMAND_OVERHEAD_BYTES = 256;

/** A longer command could never be in flight. */
export function longestCommand({ commandBytesMax, inFlightBytesMax }: ResolvedTuning): number {
  return Math.min(commandBytesMax, inFlightBytesMax - COMMAND_OVERHEAD_BYTES);
}

/** An append unfinished for this many election time-outs: the disk is stalled, and another should lead. */
const STALL_ELECTION_TIMEOUTS = 4;

/**
 * By how many ticks a follower's count of the time since it heard its leader may be ahead: one of rounding, and those that
 * its timer gives at once when it comes late (driver/ticker.ts).
 */
const LEASE_SLACK_TICKS = 5;

/** The true time that an election time-out lasts at least, even on a fast clock. */
function leaseMsOf({ electionTimeoutMs, tickMs, maxClockDriftPpm }: ResolvedTuning): number {
  return Math.floor((electionTimeoutMs - LEASE_SLACK_TICKS * tickMs) * (1 - maxClockDriftPpm / 1e6));
}

/** For how long a node with this tuning may promise its vote, in whole milliseconds of its own clock. */
export function promiseMsOf({ leaseReads, electionTimeoutMs }: ResolvedTuning): number {
  return leaseReads ? Math.ceil(electionTimeoutMs) : 0;
}

/** The tuning in the core's units. */
export function coreTuning(
  tuning: ResolvedTuning,
): Pick<
  CoreOptions,
  | "electionTicks"
  | "heartbeatTicks"
  | "lostLeaderTicks"
  | "appendBytesMax"
  | "inflightMessagesMax"
  | "inflightBytesMax"
  | "uncommittedBytesMax"
  | "stallTicks"
  | "preVote"
  | "checkQuorum"
  | "leaseMs"
  | "clockDrift"
> {
  const electionTicks = Math.ceil(tuning.electionTimeoutMs / tuning.tickMs);
  return {
    electionTicks,
    heartbeatTicks: Math.max(1, Math.floor(tuning.heartbeatMs / tuning.tickMs)),
    lostLeaderTicks: Math.max(1, Math.floor(tuning.lostLeaderMs / tuning.tickMs)),
    appendBytesMax: tuning.appendBytesMax,
    inflightMessagesMax: tuning.pipelineMessagesMax,
    inflightBytesMax: tuning.pipelineBytesMax,
    uncommittedBytesMax: tuning.uncommittedBytesMax,
    stallTicks: electionTicks * STALL_ELECTION_TIMEOUTS,
    preVote: tuning.preVote,
    checkQuorum: tuning.checkQuorum,
    ...(tuning.leaseReads && { leaseMs: leaseMsOf(tuning), clockDrift: tuning.maxClockDriftPpm / 1e6 }),
  };
}
