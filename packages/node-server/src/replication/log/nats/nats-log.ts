// The log on NATS JetStream, for installations that run it already. A stream with three replicas orders and stores the
// commands, and each game node reads it from its own position. See docs/operate/nats.md.
import { randomBytes } from "node:crypto";
import type { Command } from "@quorumbook/betting-core";
import { encodeCommand, historyOf, positionIn } from "@quorumbook/betting-core/internal";
import type { Job } from "@quorumbook/server-kit";
import type { BettingStateMachine } from "../../book/betting-state-machine.ts";
import type { Backup, CommittedEntry, MemberChange } from "../log-administration.ts";
import {
  type Committed,
  LogError,
  type LogEvent,
  type LogStatus,
  type ReplicatedLog,
  type StreamReport,
  type StreamRollback,
} from "../replicated-log.ts";
import { ArchiveObjects } from "./archive-objects.ts";
import { type BatchHead, encodeBatch } from "./batch-codec.ts";
import { DataFolder } from "./data-folder.ts";
import { EchoWatch } from "./echo-watch.ts";
import { HighWaterMark } from "./high-water-mark.ts";
import { IndexWaits } from "./index-waits.ts";
import { membersOf } from "./members-of.ts";
import type { NatsSettings } from "./nats-settings.ts";
import { Outbox, type Sent } from "./outbox.ts";
import { EMPTY, EntryFailed, Replica, type ReplicaState, type StreamMessage } from "./replica.ts";
import { AWAY_MS, HEARTBEAT_MS } from "./roster.ts";
import { BookStream } from "./stream.ts";
import { StreamHealth } from "./stream-health.ts";
import { StreamReverted, StreamUnusable } from "./stream-unusable.ts";
import type { StreamIdentity } from "./stream-identity.ts";
import { setTimeout as sleep } from "node:timers/promises";
import { BOOK_VERSIONS } from "../../book-versions.ts";
import { Deadline } from "../deadline.ts";
import { type HeardSign, Presence, type Sign } from "./presence.ts";
import { sendRestored } from "./shared-snapshots.ts";
import { backupOf } from "./snapshot-backup.ts";
import { removeIfDamaged, SnapshotKeeper } from "./snapshot-keeper.ts";
import { SettingAside } from "./setting-aside.ts";
import { StoreWatch, type WatchHost } from "./store-watch.ts";

export interface NatsLogOptions {
  readonly nodeId: string;
  readonly clusterId: string;
  readonly dataDir: string;
  readonly nats: NatsSettings;
  readonly onWarning: (message: string) => void;
}

/** NATS waits 4 to 9 s for a leader that is gone before it elects another one. */
const OUTAGE_MS_MAX = 12_000;
/** A readiness check holds a slot of the outbox. Longer checks would overlap, and leave a stalled node none for heartbeats. */
const KEEP_UP_MS_MAX = HEARTBEAT_MS;
/** The time limit of this node's first message, which marks the end of its catch-up. */
const READY_TRY_MS = 2_000;
/** How long a stopping node tries to announce that. */
const LEAVE_MS = 500;
/** A node also reports a rollback again at each start. */
const ROLLBACK_TRIES = 3;

/**
 * Opens the local data and starts to connect. Requests wait for the connection.
 *
 * @throws DataDamaged
 */
export async function openNatsLog(options: NatsLogOptions, machine: BettingStateMachine): Promise<NatsLog> {
  const folder = await DataFolder.open(options.dataDir);
  const identity = await folder.identity();
  // A folder without an identity may be from a restore, and then has the only snapshot.
  if (identity !== undefined) await removeIfDamaged(folder, options.onWarning);
  const state = await folder.restore((chunks) => machine.restore(chunks));
  return new NatsLog(options, machine, folder, identity, state);
}

/** The server lacks the next message: the stream was purged, or its replica is damaged. */
class BehindTheCut extends Error {}

export class NatsLog implements ReplicatedLog {
  readonly outageMsMax = OUTAGE_MS_MAX;
  readonly #options: NatsLogOptions;
  readonly #machine: BettingStateMachine;
  readonly #folder: DataFolder;
  readonly #mark: HighWaterMark;
  #replica: Replica;
  #history: string | undefined;
  readonly #presence = new Presence();
  readonly #outbox: Outbox;
  readonly #session = randomBytes(8).toString("hex");
  readonly #listeners = new Set<(event: LogEvent) => void>();
  readonly #waits = new IndexWaits(() => (this.#machine.isRebuilding ? 0 : this.#replica.index));
  readonly #stopping = new AbortController();
  readonly #echo = new EchoWatch();
  readonly #health = new StreamHealth(performance.now());
  #isSavedSinceLoss = false;
  readonly #heartbeat: NodeJS.Timeout;
  #stream: BookStream | undefined;
  #ready = false;
  /** The outbox is closed, because the node has failed or is about to. */
  #isRefusing = false;
  #fatal: LogEvent | undefined;
  /** Local send times of the batches in flight, to compare with the servers' stamps. */
  readonly #sentAt = new Map<number, number>();
  #lastSent = 0;
  /** When this node last knew that it had the whole stream, on the monotonic clock. */
  #inTouchAt = Number.NEGATIVE_INFINITY;
  /** The nodes whose digest has differed from this node's. Each causes one warning. */
  readonly #differing = new Set<string>();
  #digestReported = 0;
  readonly #aside: SettingAside;
  readonly #snapshots: SnapshotKeeper;
  readonly #storeWatch: StoreWatch;
  readonly jobs: readonly Job[];
  readonly sharedFiles: ArchiveObjects = new ArchiveObjects({
    objects: () => this.#stream?.objects,
    presence: this.#presence,
  });

  constructor(
    options: NatsLogOptions,
    machine: BettingStateMachine,
    folder: DataFolder,
    identity: StreamIdentity | undefined,
    state: ReplicaState | undefined,
  ) {
    this.#options = options;
    this.#machine = machine;
    this.#folder = folder;
    this.#mark = new HighWaterMark(folder.path);
    this.#aside = new SettingAside({
      ...options,
      session: this.#session,
      machine,
      presence: this.#presence,
      replica: () => this.#replica,
      applyBefore: (stream, seq) => this.#applyBefore(stream, seq),
      reload: () => this.#snapshots.loadOwn(),
      onLookedAt: (message, head) => this.#onHeard(message, head),
      sendBehind: (after, says, timeoutMs) => this.#sendAlone(says, timeoutMs, after),
      onChanged: () => {
        this.#waits.release();
        this.#emit({ type: "changed" });
      },
    });
    const { verdicts } = this.#aside;
    this.#replica = new Replica(machine, state, verdicts);
    this.#history = identity && (identity.history ?? "");
    const host: WatchHost = {
      machine,
      folder,
      mark: this.#mark,
      replica: () => this.#replica,
      stream: () => this.#stream,
      leads: () => this.#leads,
      verdicts,
      confirmHistory: (stream) => this.#confirmHistory(stream),
      hasLoss: () => this.#health.hasLoss,
      maySnapshot: () => this.#aside.maySnapshot,
      onLoaded: (loaded) => {
        this.#replica = loaded;
        this.#waits.release();
        this.#emit({ type: "changed" });
      },
      onWarning: options.onWarning,
      isReady: () => this.#serves && this.#stream?.connected === true,
      isAsked: () => this.#presence.all(performance.now()).some(({ isStranded }) => isStranded),
    };
    this.#snapshots = new SnapshotKeeper(host);
    this.#storeWatch = new StoreWatch(host, this.#snapshots);
    this.jobs = [this.#storeWatch.newJob(() => (this.#stopping.signal.aborted ? undefined : this.#stream))];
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
    if (this.#aside.isHalted) throw new LogError("overloaded", "an entry has failed, and is not decided yet");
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

  /** An idle node asks the servers for the stream's end instead of writing to it. */
  async keepsUp(timeoutMs: number): Promise<void> {
    const waitMs = Math.min(timeoutMs, KEEP_UP_MS_MAX);
    if (this.#isQuiet && this.#stream !== undefined) {
      const end = await Promise.race([
        this.#stream.extent().catch(() => undefined),
        sleep(waitMs, undefined, { ref: false }),
      ]);
      if (end !== undefined && end.last <= this.#replica.position) {
        this.#inTouchAt = performance.now();
        return;
      }
    }
    await this.barrier(waitMs);
  }

  async committedAfter(index: number, bytesMax: number): Promise<readonly CommittedEntry[] | undefined> {
    return index >= this.#replica.index ? [] : this.#replica.recent.after(index, bytesMax);
  }

  appliedAtLeast(index: number, timeoutMs: number): Promise<void> {
    return this.#waits.until(index, timeoutMs);
  }

  get #serves(): boolean {
    return this.#ready && !this.#aside.isHalted;
  }

  /** While a node catches up, old messages may name it as the leader. */
  get #leads(): boolean {
    return (
      this.#stream?.connected === true && this.#serves && this.#replica.roster.leader === this.#options.nodeId
    );
  }

  status(): LogStatus {
    const { nodeId } = this.#options;
    const { index, roster } = this.#replica;
    const connected = this.#stream?.connected === true;
    const leads = this.#leads;
    const { halt } = this.#aside;
    return {
      nodeId,
      role: leads ? "leader" : "follower",
      term: roster.term,
      leader: connected ? roster.leader : undefined,
      lastIndex: index,
      commitIndex: index,
      appliedIndex: index,
      snapshotIndex: this.#snapshots.index,
      ready: this.#serves,
      ...(halt && { halt }),
      clockOffsetMs: this.#stream?.clockOffsetMs ?? 0,
      history: this.#history,
      ...(this.#stream?.canBeCut === false && { streamUncut: true }),
      objectStore: { lacksSnapshot: this.#storeWatch.lacksSnapshot, cutFails: this.#snapshots.cutFails },
      members: membersOf({ nodeId, leads, now: this.now() }, this.#replica, this.#presence),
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
    throw new LogError("not_on_nats", "on NATS a node is a member while it runs: start it, or stop it");
  }

  async handOver(nodeId: string): Promise<void> {
    if (this.status().leader === nodeId) return;
    throw new LogError("not_on_nats", "on NATS leadership passes when the node that has it is stopped");
  }

  /** A node that is away does not count. If its program is too old, it stops at the raise when it returns. */
  async raiseVersion(version: number, timeoutMs: number): Promise<number> {
    if (version <= this.#machine.logVersion) return this.#replica.index;
    const deadline = new Deadline(timeoutMs);
    await this.barrier(deadline.within(timeoutMs));
    const { roster } = this.#replica;
    // An idle node is not in the stream, only in the signs of life.
    const running = [
      ...roster.members.filter((member) => roster.isHere(member)),
      ...this.#presence.all(performance.now()),
    ];
    if (version > BOOK_VERSIONS.max || running.some(({ knows = 1 }) => knows < version))
      throw new LogError("membership_invalid", `not every node's program knows version ${version}`);
    const sent = await this.#sendAlone({ raisesTo: version }, Math.max(1, deadline.within(timeoutMs)));
    if (sent !== "stored")
      throw new LogError(
        sent === "unknown" ? "outcome_unknown" : "no_leader",
        "the servers did not confirm the raise",
      );
    return await this.#outbox.pass(deadline.within(timeoutMs)).catch((cause: unknown) => {
      throw new LogError("outcome_unknown", "the raise did not come back from the stream in time", { cause });
    });
  }

  setAside(index: number, timeoutMs: number): Promise<void> {
    return this.#aside.order(index, timeoutMs);
  }

  takeSnapshot(): Promise<number> {
    return this.#snapshots.take(true);
  }

  async takeLocalSnapshot(): Promise<number> {
    await this.#snapshots.settled();
    return this.#replica.index > this.#snapshots.index
      ? await this.#snapshots.take(false)
      : this.#snapshots.index;
  }

  get rollback(): StreamRollback | undefined {
    return this.#replica.rollback;
  }

  streamReport(): StreamReport {
    return this.#health.report(performance.now());
  }

  async backup(): Promise<Backup | undefined> {
    const { clusterId, nodeId } = this.#options;
    const snapshot = await this.#folder.openSnapshot();
    return snapshot && backupOf(snapshot, { clusterId, nodeId, history: this.#history ?? "" });
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    clearInterval(this.#heartbeat);
    this.#outbox.close();
    if (this.#fatal === undefined) await this.#leave();
    await this.#stream?.close();
    await Promise.all([this.#snapshots.settled(), this.#mark.settled()]);
    this.#listeners.clear();
  }

  async #run(identity: StreamIdentity | undefined): Promise<void> {
    const { nodeId, clusterId, nats, onWarning } = this.#options;
    try {
      const seeded = identity === undefined ? await this.#folder.seededHistory() : undefined;
      const stream = await BookStream.open(
        {
          settings: nats,
          nodeId,
          clusterId,
          expected: identity,
          health: this.#health,
          seed:
            seeded === undefined
              ? undefined
              : {
                  history: seeded,
                  send: (objects) => sendRestored(this.#folder, objects, seeded, onWarning),
                },
          nodeWithBook: () =>
            this.#presence.all(performance.now()).find(({ appliedIndex }) => appliedIndex > 0)?.nodeId,
          onSign: (bytes) => this.#presence.note(bytes, performance.now()),
          onWarning,
          onConnection: () => this.#emit({ type: "changed" }),
        },
        this.#stopping.signal,
      );
      if (this.#stopping.signal.aborted) return await stream.close();
      if (identity === undefined) await this.#folder.rememberIdentity(stream.identity);
      this.#history = stream.identity.history ?? "";
      this.#stream = stream;
      void this.#becomeReady();
      void this.#watchEnd(stream);
      if (stream.isRestored && this.#replica.index === 0)
        while (!(await this.#snapshots.loadShared(stream, this.#stopping.signal)));
      await this.#aside.lookAhead(stream);
      await this.#aside.follow(stream);
    } catch (error) {
      if (error instanceof StreamUnusable) {
        // No further command may go into that stream.
        this.#isRefusing = true;
        this.#outbox.close();
        await Promise.all([this.#saveBook(), error instanceof StreamReverted && this.#reportRollback()]);
      }
      if (!this.#stopping.signal.aborted) this.#fail(error);
    }
  }

  /** Nodes that know less cannot notice the rollback. This message makes them hold payouts, even if they start later. */
  async #reportRollback(): Promise<void> {
    const lostUntil = Math.max(this.#replica.at, this.#mark.stored?.at ?? 0);
    for (let tries = 0; tries < ROLLBACK_TRIES; tries++)
      if ((await this.#sendAlone({ lostUntil, leaving: true }, READY_TRY_MS)) === "stored") return;
  }

  /** The book in memory may be the only whole copy. */
  async #saveBook(): Promise<void> {
    try {
      if (this.#aside.maySnapshot) await this.takeLocalSnapshot();
    } catch (error) {
      this.#options.onWarning(
        `the servers lack a part of the book, and this node cannot save it: ${String(error)}`,
      );
    }
  }

  /** A snapshot of another history must neither be published, nor cause a purge. @throws unless the stream continues this node's book */
  async #confirmHistory(stream: BookStream): Promise<void> {
    const { last, lastAt } = await stream.extent();
    if (last === this.#replica.position && lastAt === this.#replica.stamp) return;
    if (this.#aside.isHalted) throw new Error("a halted node cannot confirm the history of the stream");
    await this.barrier(OUTAGE_MS_MAX);
  }

  /** Stores how far this node has got, and the whole book if the servers lack a part of it. */
  #saveProgress(): void {
    const { position: seq, stamp: at } = this.#replica;
    if (this.#serves && !this.#snapshots.isLoading)
      this.#mark.advance({ seq, at, ...positionIn(historyOf(this.#machine.book)) });
    const hasLoss = this.#serves && (this.#health.hasLoss || this.#storeWatch.lacksSnapshot);
    if (hasLoss && !this.#isSavedSinceLoss) void this.#saveBook();
    this.#isSavedSinceLoss = hasLoss;
  }

  /** Applies the messages before `seq`. */
  async #applyBefore(stream: BookStream, seq: number): Promise<void> {
    const isDone = (): boolean => this.#replica.position + 1 >= seq;
    while (!isDone()) {
      try {
        return await stream.read(
          () => this.#replica.position,
          (message) => {
            this.#onMessage(message);
            return isDone() ? "enough" : undefined;
          },
        );
      } catch (error) {
        if (!(error instanceof BehindTheCut)) throw error;
        // Without a snapshot, the next reader may get the messages from another server.
        await this.#snapshots.loadShared(stream, this.#stopping.signal, error.cause as number);
      }
    }
  }

  /** The client reconnects after a loss. A closed connection means that the servers refuse this node. */
  async #watchEnd(stream: BookStream): Promise<void> {
    const error = await stream.closed();
    if (!this.#stopping.signal.aborted) this.#fail(error ?? new Error("the NATS connection has ended"));
  }

  /** The node has caught up once one of its own messages comes back. */
  async #becomeReady(): Promise<void> {
    // After a failure the outbox refuses at once, and this loop would never yield.
    while (!this.#ready && !this.#isRefusing && !this.#stopping.signal.aborted) {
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
    const { halt } = this.#aside;
    const sign = this.#leaderSign;
    const follows = sign && { nodeId: sign.nodeId, agoMs: Math.round(performance.now() - sign.at) };
    return {
      nodeId: this.#options.nodeId,
      appliedIndex: this.#replica.index,
      knows: BOOK_VERSIONS.max,
      ...(follows !== undefined && { follows }),
      ...(isNews && { digest: { index, value } }),
      ...(!this.#serves && { catchingUp: true as const }),
      ...(halt && { haltedAt: halt.index }),
    };
  }

  #onMessage(message: StreamMessage): void {
    if (message.seq > this.#replica.position + 1) throw new BehindTheCut("", { cause: message.seq });
    const taken = this.#take(message);
    if (taken === undefined) return;
    const { head, results, rosterChanged, differs } = taken;
    this.#onHeard(message, head);
    if (head === undefined) {
      this.#options.onWarning(`message ${message.seq} of the stream is not from a game node and is skipped`);
    } else if (head.session === this.#session && results !== undefined) {
      this.#inTouchAt = performance.now();
      this.#outbox.applied(head.seq, results);
    }
    if (differs && head !== undefined && !this.#differing.has(head.nodeId)) {
      this.#differing.add(head.nodeId);
      this.#options.onWarning(
        `${head.nodeId} has another book than this node at index ${head.digest?.index}`,
      );
    }
    // An idle node writes nothing, but a node that fails alone must learn that.
    const haltedAt = head?.haltedAt;
    if (haltedAt !== undefined && this.#serves && this.#aside.verdicts.at(haltedAt) === undefined)
      this.#outbox.pass(HEARTBEAT_MS).catch(() => undefined);
    this.#waits.release();
    if (rosterChanged) this.#emit({ type: "changed" });
    this.#snapshots.count(message.data.length);
  }

  /** Nobody may see the book that a failed entry has left, so it goes in the same turn. */
  #take(message: StreamMessage): ReturnType<Replica["take"]> {
    try {
      return this.#replica.take(message);
    } catch (error) {
      if (error instanceof EntryFailed) {
        this.#machine.reset();
        this.#replica = new Replica(this.#machine, EMPTY, this.#aside.verdicts);
      }
      throw error;
    }
  }

  /** A message has come, whether it is applied or only looked at. */
  #onHeard(message: StreamMessage, head: BatchHead | undefined): void {
    const isOwn = head?.session === this.#session;
    // A starting node looks ahead to its own first message, so this throws before it applies any of another history.
    if (!this.#ready) this.#mark.verify(message, isOwn);
    // This node's messages come after the backlog that it still reads.
    if (!this.#serves || isOwn) this.#echo.heard();
    if (!isOwn) return;
    const sentAt = this.#sentAt.get(head.seq);
    if (sentAt !== undefined) this.#stream?.noteStamp(sentAt, message.at, Date.now());
    this.#sentAt.delete(head.seq);
  }

  /** Whether this node's signs of life travel outside the stream. */
  get #isQuiet(): boolean {
    const isHeard = this.#presence.of(this.#options.nodeId, performance.now()) !== undefined;
    return isHeard && this.#serves;
  }

  /** The leader's last sign of life outside the stream, if it is fit to lead. */
  get #leaderSign(): HeardSign | undefined {
    const sign = this.#isQuiet
      ? this.#presence.of(this.#replica.roster.leader, performance.now())
      : undefined;
    return sign?.isReady === true ? sign : undefined;
  }

  #sign(leaving?: true): void {
    const isReady = this.#serves && performance.now() - this.#inTouchAt < AWAY_MS;
    const lacks = this.sharedFiles.lacks();
    const sign: Sign = {
      nodeId: this.#options.nodeId,
      appliedIndex: this.#replica.index,
      isReady,
      knows: BOOK_VERSIONS.max,
      // This asks the leader for a new snapshot.
      ...((this.#snapshots.isStranded || this.#health.hasLoss) && { isStranded: true }),
      ...(lacks.length > 0 && { lacks }),
      ...(leaving && { leaving }),
    };
    this.#stream?.sign(Buffer.from(JSON.stringify(sign)));
  }

  /** An idle node sends empty batches. They show the others that it is alive, and test its own connection. */
  #sendHeartbeat(): void {
    const stream = this.#stream;
    if (stream === undefined) return;
    const due = this.#echo.due(performance.now());
    if (due === "reader") stream.readAnew();
    if (due === "server") stream.changeServer();
    this.#saveProgress();
    this.#sign();
    if (performance.now() - this.#outbox.sentAt < HEARTBEAT_MS) return;
    // A batch is still needed to take over from a silent leader, and to compare a new digest.
    if (this.#leaderSign !== undefined && this.#machine.lastDigest.index <= this.#digestReported) return;
    this.#outbox.pass(HEARTBEAT_MS).catch(() => undefined);
  }

  /** Lets another node take over at once. Losing this message does no harm. */
  async #leave(): Promise<void> {
    this.#sign(true);
    await this.#sendAlone({ leaving: true }, LEAVE_MS);
  }

  /** Sends a batch without commands, once, in a session of its own. */
  async #sendAlone(
    says: Pick<BatchHead, "leaving" | "lostUntil" | "raisesTo" | "setsAside">,
    timeoutMs: number,
    behind?: number,
  ): Promise<Sent> {
    const session = `${this.#session}-${randomBytes(4).toString("hex")}`;
    const head = { ...this.#describe(), session, seq: 1, floor: 1, ...says };
    return (
      (await this.#stream?.send(`${session}.1`, encodeBatch({ head, commands: [] }), timeoutMs, behind)) ??
      "nobody"
    );
  }

  #fail(error: unknown): void {
    if (this.#fatal !== undefined) return;
    this.#fatal = { type: "fatal", error: error instanceof Error ? error : new Error(String(error)) };
    this.#isRefusing = true;
    this.#outbox.close();
    this.#emit(this.#fatal);
  }

  #emit(event: LogEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
