// The replicated log on raft-store: entries durable on a majority, applied on every node.
import { type Applied, type Command, decodeLogged } from "@quorumbook/betting-core";
import {
  RaftError,
  type RaftErrorCode,
  RaftStore,
  type Role,
  type Submitter,
  type TlsCredentials,
} from "@quorumbook/raft-store";
import { VERSION } from "../../version.ts";
import type { BettingStateMachine, LoggedCommand } from "../book/betting-state-machine.ts";
import { BOOK_VERSIONS, SETS_ASIDE_FROM } from "../book-versions.ts";
import type { Backup, CommittedEntry, MemberChange } from "./log-administration.ts";
import {
  type AnswerPeer,
  type Committed,
  LogError,
  type LogErrorCode,
  type LogEvent,
  type LogRole,
  type LogStatus,
  type ReplicatedLog,
} from "./replicated-log.ts";
import { ClusterEvents, type OnClusterEvent } from "./cluster-events.ts";
import { committedEntryOf } from "./committed-entry.ts";
import { SlowSyncs } from "./slow-syncs.ts";
import { TlsWarnings } from "./tls-warnings.ts";

export interface RaftLogOptions {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly clusterSecret: string | undefined;
  /** Peers may use this secret as well, while the secret is being changed. */
  readonly clusterSecretOther?: string | undefined;
  /** Certificate and key of this node, and the authority of its peers', in PEM. */
  readonly raftTls?: TlsCredentials | undefined;
  /** Default: true. */
  readonly raftPulses?: boolean;
  readonly dataDir: string;
  /** The first members: id → host:port. */
  readonly peers: ReadonlyMap<string, string>;
  /** Where the other members reach this node, if not where it listens. */
  readonly advertise?: string | undefined;
  /** Whether this node joins a running cluster. `peers` then lists its present members and this node. */
  readonly join: boolean;
  /** Called with each warning that an operator should read. */
  readonly onWarning: (message: string) => void;
  readonly onEvent?: OnClusterEvent | undefined;
  readonly answer?: AnswerPeer | undefined;
  readonly wallClock?: (() => number) | undefined;
}

/**
 * Maps each failure of the store to what a waiting request is told. If the store itself has failed, the command may
 * already have reached other nodes. Its outcome is then unknown, and this node is about to stop.
 */
const LOG_ERRORS: Record<RaftErrorCode, LogErrorCode> = {
  RAFT_NO_LEADER: "no_leader",
  RAFT_NOT_LEADER: "no_leader",
  RAFT_TIMEOUT: "no_leader",
  RAFT_SHUTDOWN: "no_leader",
  RAFT_CONFIG_IN_PROGRESS: "change_in_progress",
  RAFT_MEMBERSHIP_INVALID: "membership_invalid",
  RAFT_NOT_CAUGHT_UP: "not_caught_up",
  RAFT_TRANSFERRING: "change_in_progress",
  RAFT_TRANSFER_FAILED: "transfer_failed",
  RAFT_OVERLOADED: "overloaded",
  RAFT_LOW_SPACE: "low_space",
  RAFT_REPLICA_BEHIND: "replica_behind",
  RAFT_OUTCOME_UNKNOWN: "outcome_unknown",
  RAFT_STORAGE_FAILED: "outcome_unknown",
  RAFT_MACHINE_FAILED: "outcome_unknown",
  RAFT_STORAGE_CORRUPT: "outcome_unknown",
  RAFT_CONFIG_INVALID: "outcome_unknown",
  RAFT_STATE_DIVERGED: "outcome_unknown",
  RAFT_UPGRADE_REQUIRED: "outcome_unknown",
  RAFT_VERSION_UNSUPPORTED: "membership_invalid",
};

/**
 * Log time may differ by this much from the median of the members' clocks. Synchronised clocks differ less, and a
 * game's closing time can bear that much.
 */
const CLOCK_SKEW_MS_MAX = 1_000;

/** The disk needs this much room for a new snapshot next to the old one, and for the log that grows meanwhile. */
const LOW_SPACE_BYTES = 64 << 20;

/**
 * Opens this node's data and joins the cluster.
 *
 * @throws RaftError where the data cannot be used, or are another cluster's
 */
export async function openRaftLog(options: RaftLogOptions, machine: BettingStateMachine): Promise<RaftLog> {
  const { nodeId, clusterId, clusterSecret, raftTls, dataDir, peers, join } = options;
  const store = await RaftStore.open<LoggedCommand, Applied>({
    clusterId,
    nodeId,
    dataDir,
    members: Object.fromEntries(peers),
    join,
    // An idle node spends its CPU time on waking up. The election after a leader's exit waits for no tick.
    tickMs: 20,
    lostLeaderMs: 0,
    pulses: options.raftPulses ?? true,
    aloneTickMs: 250,
    heartbeatMs: 100,
    lowSpaceBytes: LOW_SPACE_BYTES,
    clockSkewMsMax: CLOCK_SKEW_MS_MAX,
    wallClock: options.wallClock,
    machineVersions: BOOK_VERSIONS,
    advertise: options.advertise,
    machine,
    setAside: {
      release: VERSION,
      fromVersion: SETS_ASIDE_FROM,
      // The book slows down what customers can make fail, and stays below this.
      perHourMax: 300,
      keepsVote: true,
      subjectOf: (error) => machine.subjectOf(error),
      apply: (entry, subject) => machine.setAside(entry, subject),
      reset: () => machine.reset(),
      resume: () => machine.resume(),
    },
    // The gateway checks what it submits, whatever the log is.
    codec: { encode: (command) => machine.encode(command), decode: decodeLogged, checked: true },
    ...(clusterSecret === undefined ? {} : { secret: clusterSecret }),
    ...(options.answer === undefined ? {} : { answer: options.answer }),
    // The node's own settings decide whether it needs a secret. Without one, a second that nobody knows satisfies the store.
    otherSecret:
      options.clusterSecretOther ?? (clusterSecret === undefined ? crypto.randomUUID() : undefined),
    tls: raftTls ?? false,
  });
  return new RaftLog(store, options);
}

/** An election takes less time than this. */
const OUTAGE_MS_MAX = 3_000;

export class RaftLog implements ReplicatedLog {
  readonly outageMsMax = OUTAGE_MS_MAX;
  readonly #store: RaftStore<LoggedCommand, Applied>;
  readonly #listeners = new Set<(event: LogEvent) => void>();
  readonly #syncs: SlowSyncs;
  readonly #warnings: TlsWarnings;
  /** The fatal event is stored, so that a listener that subscribes later still gets it. */
  #fatal: LogEvent | undefined;

  constructor(store: RaftStore<LoggedCommand, Applied>, options: RaftLogOptions) {
    const { onWarning, onEvent } = options;
    this.#store = store;
    this.#syncs = new SlowSyncs(options);
    this.#warnings = new TlsWarnings({
      onWarning,
      reachesAllMembers: () => this.status().members.every(({ reachable }) => reachable),
    });
    const events = onEvent && new ClusterEvents(store.status(), onEvent);
    store.on((event) => {
      events?.note(event);
      switch (event.type) {
        case "role":
        case "leader":
        case "membership":
        case "reachable":
        case "ready":
          this.#emit({ type: "changed" });
          break;
        case "persisted":
          this.#syncs.note(event.runningMs ?? event.ms);
          this.#emit(event);
          break;
        case "fatal":
          this.#fatal = { type: "fatal", error: event.error };
          this.#emit(this.#fatal);
          break;
        case "warning":
          this.#warnings.warn(event);
          if (store.status().fork !== undefined) this.#emit({ type: "changed" });
          break;
        case "snapshot-taken":
        case "snapshot-restored":
          break;
        default:
          event satisfies never;
      }
    });
  }

  get slowSyncMs(): number | undefined {
    return this.#syncs.slowMs;
  }

  #emit(event: LogEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  submit(command: Command, timeoutMs: number): Promise<Committed> {
    return new Promise((resolve, reject) => {
      const submitter: Submitter<Applied> = {
        applied: ({ index }, applied) => resolve({ index, applied }),
        failed: (error) => reject(asLogError(error)),
      };
      this.#store.submitWith(command, submitter, { timeoutMs });
    });
  }

  async barrier(timeoutMs: number): Promise<number> {
    try {
      return await this.#store.readBarrier({ timeoutMs });
    } catch (error) {
      throw asLogError(error);
    }
  }

  async changeMembers(change: MemberChange, timeoutMs: number): Promise<number> {
    try {
      return await this.#change(change, timeoutMs);
    } catch (error) {
      throw asLogError(error);
    }
  }

  async handOver(nodeId: string, timeoutMs: number): Promise<void> {
    try {
      await this.#store.transferLeadership(nodeId, { timeoutMs });
    } catch (error) {
      throw asLogError(error);
    }
  }

  async raiseVersion(version: number, timeoutMs: number): Promise<number> {
    try {
      return await this.#store.raiseMachineVersion(version, { timeoutMs });
    } catch (error) {
      throw asLogError(error);
    }
  }

  async setAside(index: number, timeoutMs: number): Promise<void> {
    try {
      await this.#store.setAside(index, { timeoutMs });
    } catch (error) {
      throw asLogError(error);
    }
  }

  async takeSnapshot(): Promise<number> {
    try {
      return await this.#store.takeSnapshot();
    } catch (error) {
      throw asLogError(error);
    }
  }

  async backup(): Promise<Backup | undefined> {
    try {
      return await this.#store.backup();
    } catch (error) {
      throw asLogError(error);
    }
  }

  async committedAfter(index: number, bytesMax: number): Promise<readonly CommittedEntry[] | undefined> {
    return (await this.#store.readCommitted(index, bytesMax))?.map(committedEntryOf);
  }

  #change(change: MemberChange, timeoutMs: number): Promise<number> {
    switch (change.type) {
      case "add-learner":
        return this.#store.addLearner(change.nodeId, change.address, { timeoutMs });
      case "promote":
        return this.#store.promote(change.nodeId, { timeoutMs });
      case "remove":
        return this.#store.removeMember(change.nodeId, { timeoutMs });
      default:
        return change satisfies never;
    }
  }

  async appliedAtLeast(index: number, timeoutMs: number): Promise<void> {
    try {
      await this.#store.appliedAtLeast(index, { timeoutMs });
    } catch (error) {
      // Whatever the cause was, the replica has not reached the index in time.
      throw error instanceof RaftError
        ? new LogError("replica_behind", error.message, { cause: error })
        : error;
    }
  }

  async ask(member: string, question: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    try {
      return await this.#store.ask(member, question, { timeoutMs });
    } catch (error) {
      throw asLogError(error);
    }
  }

  /** Uses these certificates for new connections. @throws RaftError if they are unusable; the old ones stay in use */
  reloadTls(credentials: TlsCredentials): void {
    this.#store.reloadTls(credentials);
    this.#warnings.noteRenewal();
  }

  replaceSecret(secret: string): void {
    this.#store.replaceSecret(secret);
  }

  now(): number {
    return this.#store.now();
  }

  status(): LogStatus {
    const { nodeId, role, leader, members, ...status } = this.#store.status();
    const { term, lastIndex, commitIndex, appliedIndex, snapshotIndex, ready, clockOffsetMs } = status;
    const votes = members.some((member) => member.nodeId === nodeId && member.voter);
    return {
      nodeId,
      role: roleOf(role, votes),
      term,
      leader: leader ?? undefined,
      lastIndex,
      commitIndex,
      appliedIndex,
      snapshotIndex,
      ready,
      clockOffsetMs,
      history: status.history,
      ...(status.fork && { fork: status.fork }),
      ...(status.halt && { halt: status.halt }),
      ...(status.pulseFailure !== undefined && { pulseFailure: status.pulseFailure }),
      members,
    };
  }

  subscribe(listener: (event: LogEvent) => void): () => void {
    this.#listeners.add(listener);
    const fatal = this.#fatal;
    if (fatal !== undefined) queueMicrotask(() => listener(fatal));
    return () => this.#listeners.delete(listener);
  }

  async close(): Promise<void> {
    await this.#store.close({ transfer: true });
    this.#listeners.clear();
  }
}

/** A pre-candidate stands for election like a candidate; a learner is a follower without a vote. */
function roleOf(role: Role, votes: boolean): LogRole {
  switch (role) {
    case "leader":
      return "leader";
    case "candidate":
    case "pre-candidate":
      return "candidate";
    case "follower":
      return votes ? "follower" : "learner";
    default:
      return role satisfies never;
  }
}

function asLogError(error: unknown): unknown {
  return error instanceof RaftError
    ? new LogError(LOG_ERRORS[error.code], error.message, { cause: error })
    : error;
}
