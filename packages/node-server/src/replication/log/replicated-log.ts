// The log as a port: what a game node needs from whatever orders and replicates its commands.
import type { Applied, Command } from "@quorumbook/betting-core";
import type { Job } from "@quorumbook/server-kit";
import type { LogAdministration, LogHalt } from "./log-administration.ts";

export type LogRole = "leader" | "follower" | "candidate" | "learner";

export interface LogMember {
  readonly nodeId: string;
  /** `host:port` of its Raft transport, if the log has one. */
  readonly address?: string;
  readonly voter: boolean;
  readonly reachable: boolean;
  /** How far the member's log is known to agree with the leader's; only a leader knows. */
  readonly matchIndex?: number;
  /** How long ago the member was last heard of, or how far it lags, in milliseconds; only a leader knows. */
  readonly lagMs?: number;
  /** On Raft: whether its pulses reach this node, where that is known. */
  readonly hasPulse?: boolean;
  /** On NATS: the newest version of the book that its program can run. */
  readonly bookVersionMax?: number;
}

export interface LogStatus {
  readonly nodeId: string;
  readonly role: LogRole;
  readonly term: number;
  /** The leader this node knows of. */
  readonly leader: string | undefined;
  readonly lastIndex: number;
  readonly commitIndex: number;
  /** Everything up to here has been given to the state machine, entries without a command included. */
  readonly appliedIndex: number;
  /** The last index in this node's newest snapshot; 0 without one. */
  readonly snapshotIndex: number;
  /** Whether what was committed when this node started has been applied, and no failed entry holds it up. */
  readonly ready: boolean;
  readonly halt?: LogHalt | undefined;
  /** Set while this node serves nothing, because that leader lacked entries that it has. */
  readonly fork?: { readonly leader: string; readonly commitIndex: number; readonly lastAt: number };
  /** By how much this machine's clock is ahead of the others', in milliseconds, where that is known. */
  readonly clockOffsetMs?: number;
  /** Names the history that indexes belong to; empty if it has no name. Undefined while this node does not know it. */
  readonly history?: string | undefined;
  /** On Raft: why this node cannot send pulses, or cannot receive them. */
  readonly pulseFailure?: string;
  /** On NATS: the stream is one of release 0.1.0, which forbids deleting old messages. */
  readonly streamUncut?: true;
  /** Only a log on NATS has this. */
  readonly objectStore?: {
    /** The stream is cut, and no snapshot covers that. */
    readonly lacksSnapshot: boolean;
    /** This node's last try to store its snapshot and cut the stream has failed. */
    readonly cutFails: boolean;
  };
  readonly members: readonly LogMember[];
}

/** On NATS: this node had applied entries up to that time, which the stream lacks. */
export interface StreamRollback {
  readonly nodeId: string;
  readonly lastAt: number;
}

/** The replicas of a stream on NATS, as one node last saw them. */
export interface StreamReport {
  readonly state: "available" | "unavailable" | "deleted";
  /** So many more servers may fail before writes stop. */
  readonly spare: number;
  readonly servers: {
    readonly name: string;
    readonly state: "leader" | "current" | "lagging" | "dead" | "damaged";
    readonly wasDamaged?: boolean;
    /** Only the version of the server that this node is connected to is known. */
    readonly oldVersion?: string;
  }[];
}

/** What became of a command: it is committed, and applied here. */
export interface Committed {
  readonly index: number;
  readonly applied: Applied;
}

/** Why the log could not do what was asked. */
export type LogErrorCode =
  /** Nothing was appended: there is no leader to take it. */
  | "no_leader"
  /** Nothing was appended: too much is in flight. */
  | "overloaded"
  /** Nothing was done: the disk has no room for it. */
  | "low_space"
  /** This replica did not get there in time. */
  | "replica_behind"
  /** The command may or may not take effect: only a repeat with the same key can tell. */
  | "outcome_unknown"
  /** The members do not allow the change that an operator asked for. */
  | "membership_invalid"
  /** Another change of members, or of the leader, is under way. */
  | "change_in_progress"
  /** The learner does not have enough of the log to be given a vote. */
  | "not_caught_up"
  /** The log is on NATS, which has no such thing. */
  | "not_on_nats"
  /** The node asked to lead did not take over. */
  | "transfer_failed";

export class LogError extends Error {
  readonly code: LogErrorCode;

  constructor(code: LogErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "LogError";
    this.code = code;
  }
}

/** Files that the log's servers keep for all nodes. */
export interface SharedFiles {
  /** Whether the file is there with all its parts. Its bytes are not read. */
  has(name: string): Promise<boolean>;
  /** Maps the name of each file to the answer of `has`. */
  list(): Promise<ReadonlyMap<string, boolean>>;
  put(name: string, data: AsyncIterable<Uint8Array>): Promise<void>;
  /** @throws if there is no such file */
  get(name: string): AsyncIterable<Uint8Array>;
  remove(name: string): Promise<void>;
  /** Asks the other nodes to put back a file that could not be read. */
  askFor(name: string): void;
  /** The files that nodes have asked for in the last seconds. */
  askedFor(): readonly string[];
}

export type AnswerPeer = (question: Uint8Array) => Promise<Uint8Array>;

export type LogEvent =
  /** Role, leader, term or membership changed: read `status()`. */
  | { readonly type: "changed" }
  /** A write to this node's disk became durable after `ms`. */
  | { readonly type: "persisted"; readonly ms: number }
  /** The log has failed, and the node must stop. */
  | { readonly type: "fatal"; readonly error: Error };

/**
 * The log that orders all commands. Every node applies them in that order, with the {@link BettingStateMachine} that
 * the log was opened with.
 *
 * An implementation calls `apply` synchronously, in log order, once for each entry, and again in a rebuild. The promise
 * of `submit` settles only after this node has applied the entry.
 */
export interface ReplicatedLog extends LogAdministration {
  /** Only a log on NATS has this. */
  streamReport?(): StreamReport;
  /** On NATS: a node has found the stream reverted, and recorded that in it before it exited. */
  readonly rollback?: StreamRollback | undefined;
  /** Where `takeSnapshot` also uploads, this only writes into the node's folder. */
  takeLocalSnapshot?(): Promise<number>;
  /** While this node's disk is slow: how long its last write took, in milliseconds. */
  readonly slowSyncMs?: number | undefined;
  /** How long an election may take after the leader fails, in milliseconds. Nodes stay ready during that time. */
  readonly outageMsMax: number;

  /**
   * Appends the command. Any node may call it.
   *
   * @returns once it is durable on a majority and applied on this node
   * @throws LogError `outcome_unknown` only where it may have been appended; any other code means that it was not and
   * will not be
   */
  submit(command: Command, timeoutMs: number): Promise<Committed>;

  /**
   * A linearizable read point: everything acknowledged anywhere before the call is applied here on return.
   *
   * @returns the index of that point
   * @throws LogError `no_leader` or `replica_behind`
   */
  barrier(timeoutMs: number): Promise<number>;

  /**
   * Waits until this node has applied the index.
   *
   * @throws LogError `replica_behind`
   */
  appliedAtLeast(index: number, timeoutMs: number): Promise<void>;

  status(): LogStatus;

  /**
   * Returns the time that the log would stamp now, in milliseconds since 1970. It can differ from this machine's clock.
   */
  now(): number;

  /**
   * A listener that subscribes after a fatal error still receives it.
   *
   * @returns a function that unsubscribes
   */
  subscribe(listener: (event: LogEvent) => void): () => void;

  /** Leaves in good order: leadership is handed over first. Waiting submits end with an error. */
  close(): Promise<void>;
  /**
   * Asks another member outside the log. It answers with the {@link AnswerPeer} that its log was opened with.
   *
   * @throws LogError if there is no answer
   */
  ask?(member: string, question: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
  /** Where the nodes have no connections to each other, they exchange the archive's files here. */
  readonly sharedFiles?: SharedFiles;
  /** Whoever has opened the log starts these. */
  readonly jobs?: readonly Job[];
  /**
   * A cheaper check than `barrier`, for logs where that is costly. It only proves that this node is in touch and not
   * far behind.
   */
  keepsUp?(timeoutMs: number): Promise<void>;
  /** Uses these PEM texts for new connections between members. Throws and keeps the old ones if they are unusable. */
  reloadTls?(files: { readonly key: string; readonly cert: string; readonly ca: string }): void;
  /** Admits only members with this secret. Connections that are open end within seconds. */
  replaceSecret?(secret: string): void;
}
