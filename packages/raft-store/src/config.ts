import type { CoreOptions } from "./core/core-options.ts";
import { RaftError } from "./errors.ts";
import type { StateMachine } from "./state-machine.ts";

/**
 * Tuning options. Durations are in milliseconds, sizes in bytes.
 *
 * If a process holds little besides the log, start it with `node --initial-heap-size=256`. Otherwise V8 collects its small
 * heap many times a second.
 */
export interface RaftTuning {
  /** The length of a tick, the unit of the core's logical time. Default: 10. */
  readonly tickMs?: number;
  /**
   * The length of a tick while this node is the only member, so that it wakes less often. Time-outs are then noticed
   * that much later. With 0, it is `tickMs`. Default: 0.
   */
  readonly aloneTickMs?: number;
  /** The interval between heartbeats. Default: 50. */
  readonly heartbeatMs?: number;
  /**
   * The minimum election time-out; each follower picks a random one between this and twice this. Keep it well above
   * the pauses that garbage collection and CPU load cause in a Node.js process. A leader whose write hangs for four
   * of these steps down. Default: 500.
   */
  readonly electionTimeoutMs?: number;
  /**
   * When all connections to the leader close (its process died), the first follower campaigns within this time. The
   * others follow in turn, twice this time apart. It should cover the round trips and syncs of an election. With 0,
   * all followers campaign at once, and the PreVote picks one of them. Requires `preVote`. Default: 20.
   */
  readonly lostLeaderMs?: number;
  /**
   * Whether members send each other pulses: small UDP datagrams, to the port number of their address. A worker thread sends
   * them, so they continue while the main thread is busy. When the leader's pulses and messages both stop for 140 ms, as
   * when its machine dies, the followers act as if its connections had closed. They wait longer if pulses have been
   * irregular, and in proportion to an `electionTimeoutMs` above 500. Where no pulses arrive, the election time-out
   * applies. Requires `preVote`, and is off with `leaseReads`. Default: true.
   */
  readonly pulses?: boolean;
  /** The limit on this process's pending commands. Further commands are refused as overloaded. Default: 32 MiB. */
  readonly inFlightBytesMax?: number;
  /**
   * The limit on a leader's uncommitted entries, from all proposers. Further commands are refused. Default: 64 MiB.
   */
  readonly uncommittedBytesMax?: number;
  /** The limit on the entries in one AppendEntries. Default: 256 KiB. */
  readonly appendBytesMax?: number;
  /**
   * The limit on unacknowledged entries per follower. The leader may encode all of them in one event-loop turn when a
   * lagging follower replies: about 2 ms per megabyte, at 200 bytes an entry. Default: 2 MiB.
   */
  readonly pipelineBytesMax?: number;
  /** The limit on unacknowledged AppendEntries per follower. Default: 64. */
  readonly pipelineMessagesMax?: number;
  /** The maximum size of an encoded command. Above 32 MiB, it must be equal on all members. Default: 8 MiB. */
  readonly commandBytesMax?: number;
  /**
   * A snapshot is taken when the log has grown by this much since the last one, and by `snapshotAfterShare`. Default:
   * 64 MiB.
   */
  readonly snapshotAfterBytes?: number;
  /**
   * A snapshot also waits until the log has grown by this fraction of the last snapshot's size, so that a large state
   * is not rewritten for a short log (thesis §5.1.3). 0 ignores the size. Default: 0.25.
   */
  readonly snapshotAfterShare?: number;
  /**
   * The highest rate at which a node sends snapshots to all followers together, and at which it writes its own.
   * Default: 64 MiB.
   */
  readonly snapshotBytesPerSecond?: number;
  /**
   * Bytes of log kept before a snapshot, so that a slow follower does not need the snapshot. These entries are on
   * disk only. Default: 16 MiB.
   */
  readonly trailingLogBytes?: number;
  /** Size of a log file. Default: 16 MiB. */
  readonly segmentBytes?: number;
  /**
   * With less free disk space than this, a leader refuses commands (`RAFT_LOW_SPACE`) and transfers leadership to a
   * voter that has enough, if any. Reads and elections continue. With 0, the node writes until the disk is full, then
   * stops. A leader also refuses commands unless a majority has room. A node that is short of room takes a snapshot,
   * if that leaves half of this free; otherwise it warns, and `takeSnapshot` rejects. Default: 0.
   */
  readonly lowSpaceBytes?: number;
  /** The default time-out of submit, readBarrier and appliedAtLeast. Default: 5000. */
  readonly timeoutMs?: number;
  /**
   * Lets the leader serve reads under a lease, without a heartbeat round. Off by default, because it relies on
   * clocks: see `maxClockDriftPpm`. The leader and a majority must enable it. Requires `checkQuorum`, and disables
   * the fast election of `lostLeaderMs`. Each voter then promises not to vote for its own election time-out, also
   * over a restart.
   */
  readonly leaseReads?: boolean;
  /**
   * With `leaseReads`: the maximum drift of this node's monotonic clock, in parts per million. No bound covers a host
   * whose clock stops while it is suspended, such as a paused or moved virtual machine. Default: 10 000.
   */
  readonly maxClockDriftPpm?: number;
  /**
   * How far this node's time stamps may be from the median of the voters' clocks, in milliseconds. With 0 it uses its
   * own clock. See driver/time/cluster-time.ts. Default: 0.
   */
  readonly clockSkewMsMax?: number;
  /**
   * Replicas compare a digest of the machine at every multiple of this log index, if the machine has one; at least 2.
   * Default: 1000.
   */
  readonly digestEveryEntries?: number;
  /** Whether a node checks that it could win before it starts an election (thesis §9.6). Default: true. */
  readonly preVote?: boolean;
  /** Whether a leader steps down when it loses contact with the majority (thesis §6.2). Default: true. */
  readonly checkQuorum?: boolean;
}

export type ResolvedTuning = Required<Omit<RaftTuning, "aloneTickMs">> & Pick<RaftTuning, "aloneTickMs">;

export const DEFAULT_TUNING: ResolvedTuning = {
  tickMs: 10,
  aloneTickMs: 0,
  heartbeatMs: 50,
  electionTimeoutMs: 500,
  lostLeaderMs: 20,
  pulses: true,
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
  "aloneTickMs",
  "lostLeaderMs",
  "lowSpaceBytes",
  "clockSkewMsMax",
  "snapshotAfterShare",
]);

/** @throws RaftError `RAFT_CONFIG_INVALID` */
export function resolveTuning(
  tuning: RaftTuning,
  policy?: StateMachine<unknown, unknown>["snapshotPolicy"],
): ResolvedTuning {
  const ofMachine = { snapshotAfterBytes: policy?.afterBytes, snapshotAfterShare: policy?.afterShare };
  const given = [...Object.entries(ofMachine), ...Object.entries(tuning)].filter(
    ([, value]) => value !== undefined,
  );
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
      "electionTimeoutMs is too short for a lease: raise it, or lower maxClockDriftPpm",
    );
  }
  const { digestEveryEntries } = resolved;
  // With 1, each digest entry would trigger the next digest.
  if (!Number.isSafeInteger(digestEveryEntries) || digestEveryEntries < 2)
    throw new RaftError("RAFT_CONFIG_INVALID", "digestEveryEntries must be a whole number of at least 2");
  return resolved;
}

/** Counted for each command that is in flight, besides its bytes. */
export const COMMAND_OVERHEAD_BYTES = 256;

/** The maximum size of a command. A larger one would exceed the in-flight limit on its own. */
export function commandSizeLimit({ commandBytesMax, inFlightBytesMax }: ResolvedTuning): number {
  return Math.min(commandBytesMax, inFlightBytesMax - COMMAND_OVERHEAD_BYTES);
}

/** A leader steps down when a write takes this many election time-outs: its disk is stalled. */
const STALL_ELECTION_TIMEOUTS = 4;

/**
 * How many ticks a follower's election timer may run ahead: one for rounding, plus those that a late timer delivers at
 * once (driver/time/ticker.ts).
 */
const LEASE_SLACK_TICKS = 5;

/** The minimum real duration of an election time-out, even on a fast clock. */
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
    lostLeaderTicks:
      tuning.lostLeaderMs === 0 ? 0 : Math.max(1, Math.floor(tuning.lostLeaderMs / tuning.tickMs)),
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
