// The log on NATS JetStream, for installations that run it already: a stream of three replicas has the order and the
// durability, each game node reads it from its own place on. See the package's README.
import { randomBytes } from "node:crypto";
import { type Command, encodeCommand } from "@quorumbook/betting-core";
import type { BettingStateMachine } from "../../book/betting-state-machine.ts";
import type { Backup, MemberChange } from "../log-administration.ts";
import {
  type Committed,
  LogError,
  type LogEvent,
  type LogStatus,
  type ReplicatedLog,
} from "../replicated-log.ts";
import { encodeBatch } from "./batch-codec.ts";
import { DataFolder } from "./data-folder.ts";
import { EchoWatch } from "./echo-watch.ts";
import type { NatsSettings } from "./nats-settings.ts";
import { Outbox, type Sent } from "./outbox.ts";
import { Replica, type StreamMessage } from "./replica.ts";
import { HEARTBEAT_MS } from "./roster.ts";
import { BookStream } from "./stream.ts";
import type { StreamIdentity } from "./stream-identity.ts";

export interface NatsLogOptions {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly nats: NatsSettings;
  readonly onWarning: (message: string) => void;
}

/** A snapshot is taken after this much of the stream, which takes some seconds to read. */
const SNAPSHOT_EVERY_BYTES = 64 << 20;
/** NATS waits 4 to 9 s for a leader that is gone before it elects another one. */
const OUTAGE_MS_MAX = 12_000;
/** The time limit of this node's first message, which marks the end of its catch-up. */
const READY_TRY_MS = 2_000;
/** How long a stopping node tries to announce that. */
const LEAVE_MS = 500;

/**
 * Opens the local data and starts to connect. Requests wait for the connection.
 *
 * @throws DataDamaged
 */
export async function openNatsLog(options: NatsLogOptions, machine: BettingStateMachine): Promise<NatsLog> {
  const folder = await DataFolder.open(options.dataDir);
  const identity = await folder.identity();
  const state = await folder.restore((chunks) => machine.restore(chunks));
  return new NatsLog(options, machine, folder, identity, new Replica(machine, state));
}

interface IndexWait {
  readonly index: number;
  readonly reached: () => void;
}

export class NatsLog implements ReplicatedLog {
  readonly outageMsMax = OUTAGE_MS_MAX;
  readonly #options: NatsLogOptions;
  readonly #machine: BettingStateMachine;
  readonly #folder: DataFolder;
  readonly #replica: Replica;
  readonly #outbox: Outbox;
  readonly #session = randomBytes(8).toString("hex");
  readonly #listeners = new Set<(event: LogEvent) => void>();
  readonly #waits = new Set<IndexWait>();
  readonly #stopping = new AbortController();
  readonly #echo = new EchoWatch();
  readonly #heartbeat: NodeJS.Timeout;
  #stream: BookStream | undefined;
  #ready = false;
  #fatal: LogEvent | undefined;
  /** Local send times of the batches in flight, to compare with the servers' stamps. */
  readonly #sentAt = new Map<number, number>();
  #lastSent = 0;
  /** Nodes that were seen to have another book. */
  readonly #differing = new Set<string>();
  #bytesSinceSnapshot = 0;
  #digestReported = 0;
  #snapshotIndex: number;
  #snapshotting: Promise<number> | undefined;

  constructor(
    options: NatsLogOptions,
    machine: BettingStateMachine,
    folder: DataFolder,
    identity: StreamIdentity | undefined,
    replica: Replica,
  ) {
    this.#options = options;
    this.#machine = machine;
    this.#folder = folder;
    this.#replica = replica;
    // A replica starts from the snapshot's state.
    this.#snapshotIndex = replica.index;
    this.#outbox = new Outbox({
      session: this.#session,
      send: (seq, message, timeoutMs) => this.#send(seq, message, timeoutMs),
      describe: () => this.#describe(),
      appliedIndex: () => this.#replica.index,
    });
    this.#heartbeat = setInterval(() => this.#sendHeartbeat(), HEARTBEAT_MS / 2);
    void this.#run(identity);
  }

  async submit(command: Command, timeoutMs: number): Promise<Committed> {
    return this.#outbox.submit(encodeCommand(command), timeoutMs);
  }

  /** A server that is cut off would answer with old data. So the barrier goes through the stream. */
  async barrier(timeoutMs: number): Promise<number> {
    try {
      return await this.#outbox.pass(timeoutMs);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      throw new LogError("no_leader", "no message of this node came back from the stream in time", {
        cause: error,
      });
    }
  }

  async appliedAtLeast(index: number, timeoutMs: number): Promise<void> {
    if (this.#replica.index >= index) return;
    await new Promise<void>((resolve, reject) => {
      const wait: IndexWait = {
        index,
        reached: () => {
          clearTimeout(timer);
          this.#waits.delete(wait);
          resolve();
        },
      };
      const timer = setTimeout(() => {
        this.#waits.delete(wait);
        reject(new LogError("replica_behind", `at ${this.#replica.index}, not yet at ${index}`));
      }, timeoutMs);
      this.#waits.add(wait);
    });
  }

  status(): LogStatus {
    const { nodeId } = this.#options;
    const { index, roster } = this.#replica;
    const silentMs = this.now() - this.#replica.stamp;
    const connected = this.#stream?.connected === true;
    // While it catches up, old messages may name it as the leader.
    const leads = connected && this.#ready && roster.leader === nodeId;
    const others = roster.members.filter((member) => member.nodeId !== nodeId);
    return {
      nodeId,
      role: leads ? "leader" : "follower",
      term: roster.term,
      leader: connected ? roster.leader : undefined,
      lastIndex: index,
      commitIndex: index,
      appliedIndex: index,
      snapshotIndex: this.#snapshotIndex,
      ready: this.#ready,
      clockOffsetMs: this.#stream?.clockOffsetMs ?? 0,
      members: [
        { nodeId, voter: true, reachable: true, ...(leads && { matchIndex: index, lagMs: 0 }) },
        ...others.map((member) => ({
          nodeId: member.nodeId,
          voter: true,
          reachable: roster.isHere(member, silentMs),
          ...(leads && { matchIndex: member.appliedIndex }),
        })),
      ].toSorted((a, b) => (a.nodeId < b.nodeId ? -1 : 1)),
    };
  }

  now(): number {
    return this.#stream?.now() ?? Date.now();
  }

  subscribe(listener: (event: LogEvent) => void): () => void {
    this.#listeners.add(listener);
    const fatal = this.#fatal;
    if (fatal !== undefined) queueMicrotask(() => listener(fatal));
    return () => this.#listeners.delete(listener);
  }

  /** Every reader of the stream is a member. NATS manages the servers that store it. */
  async changeMembers(_change: MemberChange): Promise<number> {
    throw new LogError(
      "membership_invalid",
      "on NATS a node is a member while it runs: start it, or stop it",
    );
  }

  async handOver(nodeId: string): Promise<void> {
    if (this.status().leader === nodeId) return;
    throw new LogError(
      "membership_invalid",
      "on NATS leadership passes when the node that has it is stopped",
    );
  }

  async raiseVersion(version: number): Promise<number> {
    if (version === 1) return this.status().commitIndex;
    throw new LogError("membership_invalid", "the version of a book on NATS cannot be raised yet");
  }

  takeSnapshot(): Promise<number> {
    this.#snapshotting ??= this.#writeSnapshot().finally(() => {
      this.#snapshotting = undefined;
    });
    return this.#snapshotting;
  }

  /** Back up the stream with the tools of NATS. */
  async backup(): Promise<Backup | undefined> {
    return undefined;
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    clearInterval(this.#heartbeat);
    this.#outbox.close();
    if (this.#fatal === undefined) await this.#leave();
    await this.#stream?.close();
    await this.#snapshotting?.catch(() => undefined);
    this.#listeners.clear();
  }

  async #run(identity: StreamIdentity | undefined): Promise<void> {
    const { nodeId, clusterId, nats, onWarning } = this.#options;
    try {
      const stream = await BookStream.open(
        {
          settings: nats,
          nodeId,
          clusterId,
          expected: identity,
          position: this.#replica.position,
          onWarning,
          onConnection: () => this.#emit({ type: "changed" }),
        },
        this.#stopping.signal,
      );
      if (this.#stopping.signal.aborted) return await stream.close();
      if (identity === undefined) await this.#folder.rememberIdentity(stream.identity);
      this.#stream = stream;
      void this.#becomeReady();
      void this.#watchEnd(stream);
      await stream.read(
        () => this.#replica.position,
        (message) => this.#onMessage(message),
      );
    } catch (error) {
      if (!this.#stopping.signal.aborted) this.#fail(error);
    }
  }

  /** The client reconnects after a loss. A closed connection means that the servers refuse this node. */
  async #watchEnd(stream: BookStream): Promise<void> {
    const error = await stream.closed();
    if (!this.#stopping.signal.aborted) this.#fail(error ?? new Error("the NATS connection has ended"));
  }

  /** The node has caught up once one of its own messages comes back. */
  async #becomeReady(): Promise<void> {
    while (!this.#ready && !this.#stopping.signal.aborted) {
      try {
        await this.#outbox.pass(READY_TRY_MS);
        this.#ready = true;
        this.#emit({ type: "changed" });
        // A node can lead only after it has announced that it is ready.
        this.#outbox.pass(READY_TRY_MS).catch(() => undefined);
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
      }
    }
  }

  async #send(seq: number, message: Uint8Array, timeoutMs: number): Promise<Sent> {
    const stream = this.#stream;
    if (stream === undefined) return "nobody";
    // For a repeated batch it is unknown which attempt got the stamp.
    if (seq > this.#lastSent) this.#sentAt.set(seq, Date.now());
    this.#lastSent = Math.max(this.#lastSent, seq);
    const began = performance.now();
    this.#echo.sent(began);
    const sent = await stream.send(`${this.#session}.${seq}`, message, timeoutMs);
    if (sent === "stored") {
      const now = performance.now();
      this.#echo.stored(now);
      this.#emit({ type: "persisted", ms: now - began });
    } else {
      this.#sentAt.delete(seq);
    }
    return sent;
  }

  #describe() {
    const { index, value } = this.#machine.lastDigest;
    const isNews = index > this.#digestReported;
    if (isNews) this.#digestReported = index;
    return {
      nodeId: this.#options.nodeId,
      appliedIndex: this.#replica.index,
      ...(isNews && { digest: { index, value } }),
      ...(!this.#ready && { catchingUp: true as const }),
    };
  }

  #onMessage(message: StreamMessage): void {
    const taken = this.#replica.take(message);
    if (taken === undefined) return;
    const { head, results, rosterChanged, differs } = taken;
    // This node's messages come after the backlog that it still reads.
    if (!this.#ready || head?.session === this.#session) this.#echo.heard();
    if (head === undefined) {
      this.#options.onWarning(`message ${message.seq} of the stream is not from a game node and is skipped`);
    } else if (head.session === this.#session && results !== undefined) {
      const sentAt = this.#sentAt.get(head.seq);
      if (sentAt !== undefined) this.#stream?.noteStamp(sentAt, message.at, Date.now());
      this.#sentAt.delete(head.seq);
      this.#outbox.applied(head.seq, results);
    }
    if (differs && head !== undefined && !this.#differing.has(head.nodeId)) {
      this.#differing.add(head.nodeId);
      this.#options.onWarning(
        `${head.nodeId} has another book than this node at index ${head.digest?.index}`,
      );
    }
    const { index } = this.#replica;
    for (const wait of this.#waits) if (wait.index <= index) wait.reached();
    if (rosterChanged) this.#emit({ type: "changed" });
    this.#bytesSinceSnapshot += message.data.length;
    if (this.#bytesSinceSnapshot < SNAPSHOT_EVERY_BYTES || this.#snapshotting !== undefined) return;
    // Without a snapshot the next start only takes longer. Try again after the same interval.
    this.takeSnapshot().catch((error: unknown) => {
      this.#options.onWarning(`no snapshot could be written: ${String(error)}`);
    });
  }

  async #writeSnapshot(): Promise<number> {
    // Both are taken in one turn, so no message is applied in between.
    const snapshot = this.#machine.snapshot();
    const state = this.#replica.state();
    this.#bytesSinceSnapshot = 0;
    await this.#folder.writeSnapshot(state, snapshot.encode(), snapshot.verify);
    this.#snapshotIndex = state.index;
    return state.index;
  }

  /** An idle node sends empty batches. They show the others that it is alive, and test its own connection. */
  #sendHeartbeat(): void {
    const stream = this.#stream;
    if (stream === undefined) return;
    const due = this.#echo.due(performance.now());
    if (due === "reader") stream.readAnew();
    if (due === "server") stream.changeServer();
    if (performance.now() - this.#outbox.sentAt < HEARTBEAT_MS) return;
    this.#outbox.pass(HEARTBEAT_MS).catch(() => undefined);
  }

  /** Lets another node take over at once. Losing this message does no harm. */
  async #leave(): Promise<void> {
    const stream = this.#stream;
    if (stream === undefined) return;
    const session = `${this.#session}-end`;
    const head = { ...this.#describe(), session, seq: 1, floor: 1, leaving: true as const };
    await stream.send(`${session}.1`, encodeBatch({ head, commands: [] }), LEAVE_MS);
  }

  #fail(error: unknown): void {
    if (this.#fatal !== undefined) return;
    this.#fatal = { type: "fatal", error: error instanceof Error ? error : new Error(String(error)) };
    this.#outbox.close();
    this.#emit(this.#fatal);
  }

  #emit(event: LogEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
