import { promiseMsOf } from "./config.ts";
import { isConfiguration } from "./core/configuration.ts";
import type { CoreEvent, Effects, Input, Sender } from "./core/effects.ts";
import type { SnapshotMeta } from "./core/entry.ts";
import { type CoreOptions, RaftCore } from "./core/raft-core.ts";
import { Administration } from "./driver/members/administration.ts";
import { AppendFrames } from "./driver/messages/append-frames.ts";
import { asStorageError } from "./driver/disk/failures.ts";
import { Frames } from "./driver/messages/frames.ts";
import { Lag } from "./driver/time/lag.ts";
import { Neighbours } from "./driver/members/neighbours.ts";
import { Outbox } from "./driver/messages/outbox.ts";
import { Questions } from "./driver/messages/questions.ts";
import { raftEventOf, type RaftListener } from "./driver/raft-events.ts";
import { Readers } from "./driver/commands/readers.ts";
import { type Backup, backupOf } from "./driver/snapshots/backup.ts";
import { Replica } from "./driver/commands/replica.ts";
import { tiedError } from "./driver/commands/digest-checks.ts";
import { coreOptionsOf } from "./driver/core-setup.ts";
import { Listeners } from "./driver/listeners.ts";
import { OwnMembership } from "./driver/members/own-membership.ts";
import { Compaction } from "./driver/snapshots/compaction.ts";
import type { Snapshots } from "./driver/snapshots/snapshots.ts";
import { StampClock } from "./driver/time/stamp-clock.ts";
import { StepLoop } from "./driver/step-loop.ts";
import { StorageQueue } from "./driver/disk/storage-queue.ts";
import { Submissions, type Submitter } from "./driver/commands/submissions.ts";
import { Ticker } from "./driver/time/ticker.ts";
import { TurnEnd } from "./driver/turn-end.ts";
import { RaftError } from "./errors.ts";
import type { NodeStatus, RaftNodeOptions } from "./raft-node-options.ts";
import { forgetOtherPromises } from "./storage/vote-promise.ts";
import type { AdministrationRequest } from "./transport/administration-messages.ts";
import { isUpgraded } from "./transport/handshake.ts";
import type { WireMessage } from "./transport/message-codec.ts";
import type { LogIndex, NodeId, UnixMillis } from "./units.ts";

export type { NodeMachine } from "./driver/commands/replica.ts";

/** Ticks between retries of unanswered reads and commands. */
const RETRY_TICKS = 5;
const READY_RETRY_MS = 1000;
/** A new cluster warns about missing members after this many election time-outs. */
const WAITING_TIMEOUTS = 20;
/** The request id of a membership change that the leader makes by itself. */
const NOBODY_ASKED = 0;

/**
 * Drives a core over a disk, a network and a machine. Everything that happens becomes an input of the core, and all
 * that it asks for is done in the order of core/README.md; no decision of Raft is made here.
 */
export class RaftNode {
  readonly #options: RaftNodeOptions;
  readonly #core: RaftCore;
  readonly #loop: StepLoop;
  readonly #turn: TurnEnd;
  readonly #outbox = new Outbox();
  readonly #appends = new AppendFrames();
  readonly #storage: StorageQueue;
  readonly #replica: Replica;
  readonly #submissions: Submissions;
  readonly #readers = new Readers();
  readonly #snapshots: Snapshots;
  readonly #lag = new Lag();
  readonly #stamps: StampClock;
  readonly #ticker: Ticker;
  readonly #administration: Administration;
  readonly #neighbours: Neighbours;
  readonly #compaction: Compaction;
  readonly #membership: OwnMembership;
  readonly #frames: Frames;
  readonly #questions: Questions;
  readonly #listeners: Listeners;
  readonly #coreOptions: CoreOptions;
  #ticks = 0;
  /** Writes that are under way, oldest first. */
  readonly #persisting: { readonly opId: number; readonly sinceMs: number }[] = [];
  #closing = false;
  #stopped = false;
  #ready = false;
  #failure: Error | undefined;

  constructor(options: RaftNodeOptions) {
    const { runtime, data, tuning, nodeId, machine, machineVersions: versions } = options;
    this.#options = options;
    this.#coreOptions = coreOptionsOf(options);
    const { session, electionTicks } = this.#coreOptions;
    this.#core = new RaftCore(this.#coreOptions, data.recovered);
    this.#membership = new OwnMembership(nodeId, this.#core);
    this.#listeners = new Listeners(runtime.scheduler);
    const { warn } = this.#listeners;
    const step = (input: Input): void => this.#step(input);
    const send = (to: NodeId, message: WireMessage): boolean => this.#send(to, message);
    this.#stamps = new StampClock(runtime.clock, tuning.clockSkewMsMax, {
      voters: () => this.#neighbours.others(({ voter }) => voter),
      reachable: () => this.#neighbours.others((member) => this.#neighbours.isReachable(member.nodeId)),
      send,
      warn,
    });
    const fail = (error: unknown): void => this.#fail(error);
    const failStorage = (error: unknown): void => this.#fail(asStorageError(error, this.#options.directory));
    this.#loop = new StepLoop(this.#core, (effects, input) => this.#perform(effects, input), fail);
    this.#turn = new TurnEnd(runtime.scheduler, () => this.#endTurn());
    this.#storage = new StorageQueue(
      data.log,
      this.#turn,
      runtime.scheduler,
      (opId) => this.#onPersisted(opId),
      failStorage,
    );
    this.#submissions = new Submissions(session, tuning.inFlightBytesMax, fail);
    this.#replica = new Replica(machine, data.snapshots, runtime, this.#turn, tuning, versions, {
      applied: (entry, result) => {
        this.#submissions.applied(entry, result);
        this.#administration.applied(entry);
        if (isConfiguration(entry.type)) this.#noteMembership(entry.index);
      },
      appliedRun: (run, results) => {
        this.#submissions.appliedRun(run, results);
        this.#administration.applied({ index: run.lastIndex, term: run.term });
      },
      progressed: (index) => this.#onProgress(index),
      restored: (meta) => this.#onRestored(meta),
      snapshotDue: (position, view) => this.#compaction.begin(position, view),
      digested: (digest) => this.#step({ type: "proposeDigest", digest, now: this.#stamps.now }),
      failed: fail,
    });
    this.#compaction = new Compaction(options, {
      core: this.#core,
      replica: this.#replica,
      storage: this.#storage,
      listeners: this.#listeners,
      step,
      send,
      failed: failStorage,
    });
    this.#snapshots = this.#compaction.snapshots;
    this.#ticker = new Ticker(runtime, tuning.tickMs, () => {
      // Without its clock a node that is not stopped neither leads nor follows.
      try {
        this.#tick();
      } catch (error) {
        fail(error);
      }
    });
    this.#frames = new Frames({
      message: (from, message, sender) => this.#onMessage(from, message, sender),
      warn,
      failed: fail,
    });
    this.#questions = new Questions({
      session,
      scheduler: runtime.scheduler,
      answer: options.answer,
      isMember: (node) => this.#neighbours.others(() => true).includes(node),
      send,
    });
    this.#administration = new Administration({
      nodeId,
      session,
      leader: () => this.#core.status().leader,
      leads: () => this.#core.status().role === "leader",
      wallNow: () => this.#stamps.now,
      step,
      send,
    });
    this.#neighbours = new Neighbours({
      ...options,
      core: this.#core,
      identity: data.identity,
      moveTicks: electionTicks,
      moved: (member, address) => this.#noteMove(member, address),
      failed: failStorage,
    });
  }

  /** Restores the machine, opens the transport and begins to take part. */
  async start(): Promise<void> {
    const { data, transport } = this.#options;
    const { snapshot } = data.recovered;
    if (snapshot !== undefined) {
      await this.#replica.load(snapshot);
      this.#noteMembership(snapshot.index);
    }
    this.#onConfiguration();
    await transport.start({
      onFrame: (from, frame, sender) => this.#frames.take(from, frame, sender),
      onConnected: (peer) => this.#onReachable(peer, true),
      onDisconnected: (peer) => this.#onReachable(peer, false),
      onGone: (peer) => this.#onGone(peer),
      admit: (peer) => this.#neighbours.admit(peer),
      onWarning: this.#listeners.warn,
    });
    if (data.warning !== undefined) this.#listeners.warn(data.warning);
    await this.#compaction.space.start();
    this.#ticker.start();
    void this.#becomeReady();
  }

  submit(data: Uint8Array, timeoutMs: number, submitter: Submitter): void {
    if (this.#stopped || this.#closing) {
      submitter.failed(this.#stoppedError());
      return;
    }
    if (this.#membership.isRemoved) {
      submitter.failed(outsideError());
      return;
    }
    this.#submissions.add(data, this.#nowMs() + timeoutMs, submitter);
    this.#flushSoon();
  }

  readBarrier(timeoutMs: number): Promise<LogIndex> {
    return this.#membership.isRemoved ? Promise.reject(outsideError()) : this.#barrier(timeoutMs);
  }

  #barrier(timeoutMs: number): Promise<LogIndex> {
    if (this.#stopped) return Promise.reject(this.#stoppedError());
    const barrier = this.#readers.barrier(this.#nowMs() + timeoutMs);
    this.#flushSoon();
    return barrier;
  }

  async appliedAtLeast(index: LogIndex, timeoutMs: number): Promise<void> {
    if (index <= this.#replica.appliedIndex) return;
    if (this.#stopped) throw this.#stoppedError();
    if (this.#membership.isRemoved) throw outsideError();
    await this.#readers.appliedAtLeast(index, this.#nowMs() + timeoutMs);
  }

  /** Sends the request to the leader. Resolves with the index of the configuration, or 0 for a transfer. */
  administer(operation: AdministrationRequest, timeoutMs: number): Promise<LogIndex> {
    if (this.#stopped) return Promise.reject(this.#stoppedError());
    return this.#administration.ask(operation, this.#nowMs() + timeoutMs);
  }

  /** Resolves, once it is durable, with the index of a snapshot of at least what is applied now. */
  async takeSnapshot(): Promise<LogIndex> {
    // The caller may have just made room.
    await this.#compaction.space.look();
    if (this.#stopped) throw this.#stoppedError();
    return this.#compaction.request();
  }

  ask(member: NodeId, question: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    if (this.#stopped) return Promise.reject(this.#stoppedError());
    return this.#questions.ask(member, question, timeoutMs);
  }

  async backup(): Promise<Backup | undefined> {
    if (this.#stopped) throw this.#stoppedError();
    const source = await this.#options.data.snapshots.openSource();
    return source && backupOf(source, this.#options.data.identity);
  }

  status(): NodeStatus {
    const status = this.#core.status();
    const now = this.#nowMs();
    const members = status.members.map((member) => ({
      ...member,
      reachable: this.#neighbours.isReachable(member.nodeId),
      ...(member.matchIndex !== undefined && {
        lagMs: this.#lag.lagMs(now, member.matchIndex, status.lastIndex),
      }),
    }));
    // A non-member receives no entries, so it is not ready.
    const ready = this.#ready && this.#membership.isListed;
    const { appliedIndex, machineVersion } = this.#replica;
    const unknownMessages = this.#frames.unknown;
    const clockOffsetMs = this.#stamps.offsetMs;
    const { waitsFor } = this.#neighbours;
    return {
      ...status,
      members,
      waitsFor,
      appliedIndex,
      ready,
      machineVersion,
      unknownMessages,
      clockOffsetMs,
    };
  }

  /** The core, for checks. */
  get core(): RaftCore {
    return this.#core;
  }

  on(listener: RaftListener): () => void {
    return this.#listeners.add(listener);
  }

  /** Takes no more commands, waits a while for those in flight, and closes everything. */
  async close(options: { readonly transfer?: boolean } = {}): Promise<void> {
    this.#closing = true;
    if (options.transfer === true && this.#core.status().role === "leader") {
      this.#step({ type: "transfer" });
      await this.#until(() => this.#core.status().role !== "leader");
    }
    await this.#until(() => this.#submissions.size === 0);
    this.#stop();
    await this.#options.transport.close();
    await this.#neighbours.close();
    await this.#snapshots.stop();
    await this.#storage.drained();
    await this.#options.data.snapshots.settled();
    await this.#options.data.log.close();
  }

  #step(input: Input): void {
    this.#loop.push(input);
  }

  #perform(effects: Effects, input: Input): void {
    for (const event of effects.events) this.#onCoreEvent(event);
    const { persist, restore } = effects;
    if (persist !== undefined) {
      this.#persisting.push({ opId: persist.opId, sinceMs: this.#nowMs() });
      const { opId, snapshot } = persist;
      this.#storage.persist(persist, snapshot && this.#snapshots.install(opId, snapshot));
    }
    if (input.type === "snapshotReceived" && persist?.snapshot === undefined) this.#snapshots.refused();
    for (const { to, message } of effects.send) this.#outbox.add(to, message);
    if (effects.send.length > 0) this.#turn.soon();
    if (restore !== undefined) this.#replica.restore(restore);
    if (effects.committed.length > 0) {
      const leads = this.#core.leader === this.#options.nodeId;
      this.#replica.apply(effects.committed, leads ? "at-once" : "last");
    }
    this.#submissions.outcomes(effects.proposals);
    if (effects.membership.length > 0) this.#administration.outcomes(effects.membership);
    if (effects.reads.length > 0) this.#readers.outcomes(effects.reads, this.#replica.appliedIndex);
    for (const to of effects.snapshotsNeeded)
      this.#snapshots.sendTo(to, this.#core.status().term, this.#replica.appliedBytes);
    for (const { to, after } of effects.entriesNeeded) void this.#readFor(to, after);
  }

  /** Entries for a follower, from the disk. */
  async #readFor(to: NodeId, after: LogIndex): Promise<void> {
    const { data, tuning } = this.#options;
    try {
      const part = await data.log.read(after, tuning.appendBytesMax);
      if (!this.#stopped) this.#step({ type: "entriesRead", to, after, ...(part !== undefined && { part }) });
    } catch (error) {
      this.#fail(asStorageError(error, this.#options.directory));
    }
  }

  #send(to: NodeId, message: WireMessage): boolean {
    const { transport } = this.#options;
    const version = transport.versionOf(to);
    if (!isUpgraded(version) && (message.type === "DigestReport" || message.type === "Question"))
      return false;
    return transport.send(to, this.#appends.encode(message, version));
  }

  #onMessage(from: NodeId, message: WireMessage, sender: Sender | undefined): void {
    if (this.#stopped) return;
    if (message.type === "SnapshotChunk") this.#snapshots.onChunk(from, message);
    else if (message.type === "SnapshotAck") this.#snapshots.onAck(from, message);
    else if (message.type === "Administer") this.#administration.onRequest(from, message);
    else if (message.type === "AdministerReply") this.#administration.onReply(message);
    else if (message.type === "ClockReport") this.#stamps.receiveReport(from, message.wallMs);
    else if (message.type === "Question") void this.#questions.onQuestion(from, message);
    else if (message.type === "Answer") this.#questions.onAnswer(from, message);
    else this.#step({ type: "message", from, sender, message, now: this.#stamps.now, ...this.#leaseClock() });
  }

  #onPersisted(opId: number): void {
    const now = this.#nowMs();
    while (this.#persisting[0] !== undefined && this.#persisting[0].opId <= opId) {
      const { sinceMs } = this.#persisting.shift() as { sinceMs: number };
      this.#listeners.emit({ type: "persisted", ms: now - sinceMs });
    }
    this.#snapshots.persisted(opId);
    this.#step({ type: "persisted", opId });
  }

  #tick(): void {
    this.#ticks += 1;
    this.#step({ type: "tick", ...this.#leaseClock() });
    const now = this.#nowMs();
    const { leader, term, role, lastIndex } = this.#core.status();
    this.#submissions.expire(now, leader !== null);
    this.#readers.expire(now, leader !== null);
    this.#administration.expire(now, leader !== null);
    if (role === "leader") {
      this.#lag.sample(now, lastIndex);
      this.#neighbours.followMoves();
    }
    this.#stamps.tick();
    this.#afterStart();
    if (this.#ticks % RETRY_TICKS !== 0 || leader === null) return;
    if (role !== "leader") {
      const sentBy = this.#ticks - this.#coreOptions.electionTicks;
      const again = this.#submissions.repeat(term, sentBy, this.#ticks, this.#stamps.now);
      if (again !== undefined) this.#step(again);
    }
    this.#administration.pump();
    this.#flushSoon();
  }

  /** Tasks that run once, some ticks after the start. */
  #afterStart(): void {
    const { promisedTicksAtStart, electionTicks } = this.#coreOptions;
    if (this.#ticks === promisedTicksAtStart) {
      const { fileSystem, directory, tuning } = this.#options;
      this.#storage.task(() => forgetOtherPromises(fileSystem, directory, promiseMsOf(tuning)));
    }
    if (this.#ticks !== WAITING_TIMEOUTS * electionTicks) return;
    const missing = this.#neighbours.waitsFor.join(", ");
    if (missing !== "") this.#listeners.warn(`the new cluster waits for ${missing}: start all first members`);
  }

  #flushSoon(): void {
    if (this.#submissions.hasWaiting || this.#readers.hasUnasked) this.#turn.soon();
  }

  /** Proposes and asks once for all that came in during this turn, and sends what came of it; the disk follows. */
  #endTurn(): void {
    if (this.#stopped) return;
    if (this.#core.leader !== null) {
      if (this.#submissions.hasWaiting) this.#step(this.#submissions.propose(this.#ticks, this.#stamps.now));
      if (this.#readers.hasUnasked) this.#step({ ...this.#readers.ask(), ...this.#leaseClock() });
    }
    this.#outbox.flush((to, message) => this.#send(to, message));
    this.#appends.forget();
  }

  /** Another configuration is in force. */
  #onConfiguration(): void {
    const { cluster } = this.#core.configurationAt(this.#core.log.lastIndex).configuration;
    if (cluster !== undefined) this.#options.data.log.upgradeFormat?.();
    this.#neighbours.configurationChanged();
  }

  /** The configuration at `index` is applied. */
  #noteMembership(index: LogIndex): void {
    const { configuration } = this.#core.configurationAt(index);
    this.#membership.applied(configuration);
    this.#neighbours.configurationCommitted(configuration);
  }

  #dismiss(): void {
    // Committed entries are still applied and answered.
    if (!this.#membership.isRemoved || this.#replica.appliedIndex < this.#core.status().commitIndex) return;
    this.#submissions.failAll(outsideError());
    this.#readers.failAll(outsideError());
  }

  #onProgress(index: LogIndex): void {
    this.#readers.applied(index);
    this.#dismiss();
    this.#compaction.reached(index);
    this.#flushSoon();
  }

  #onRestored(meta: SnapshotMeta): void {
    this.#submissions.restored(meta);
    this.#administration.restored(meta);
    this.#compaction.requests.taken(meta.index);
    this.#noteMembership(meta.index);
    this.#onProgress(meta.index);
    this.#listeners.emit({ type: "snapshot-restored", index: meta.index });
  }

  #onCoreEvent(event: CoreEvent): void {
    if (event.type === "DigestsTied") throw tiedError(event.index, event.digests);
    if (event.type === "RoleChanged" && event.role !== "leader") this.#snapshots.cancelSending();
    if (event.type === "LeaderChanged") {
      this.#dismiss();
      this.#flushSoon();
    }
    this.#administration.onCoreEvent(event);
    if (event.type === "ConfigurationChanged") this.#onConfiguration();
    this.#listeners.emit(raftEventOf(event));
  }

  #onReachable(nodeId: NodeId, reachable: boolean): void {
    if (this.#stopped) return;
    this.#neighbours.noteReachable(nodeId, reachable);
    if (!reachable) this.#step({ type: "unreachable", nodeId });
    // Sent first, so that a candidate knows the clocks of its voters.
    else this.#stamps.sendReport(nodeId);
    if (!reachable) this.#questions.onDisconnected(nodeId);
    this.#listeners.emit({ type: "reachable", nodeId, reachable });
  }

  #noteMove(member: NodeId, address: string): void {
    const change = { type: "move", nodeId: member, address } as const;
    this.#step({ type: "changeMembership", id: NOBODY_ASKED, change, now: this.#stamps.now });
  }

  #onGone(nodeId: NodeId): void {
    if (!this.#stopped) this.#step({ type: "gone", nodeId });
  }

  /** Ready: a barrier asked for after the start has been confirmed by the leader, and its index is applied here. */
  async #becomeReady(): Promise<void> {
    while (!this.#stopped) {
      try {
        const index = await this.#barrier(READY_RETRY_MS);
        this.#ready = true;
        this.#listeners.emit({ type: "ready", index });
        return;
      } catch (error) {
        // No leader yet, or it is far ahead: there is nothing to do but to ask again.
        if (!(error instanceof RaftError && error.retry === "safe")) throw error;
      }
    }
  }

  #fail(cause: unknown): void {
    if (this.#stopped) return;
    const error = cause instanceof Error ? cause : new Error(String(cause));
    this.#failure = error;
    this.#stop();
    void this.#options.transport.close();
    this.#listeners.emit({ type: "fatal", error });
  }

  #stop(): void {
    this.#stopped = true;
    this.#ready = false;
    this.#loop.stop();
    this.#ticker.stop();
    this.#compaction.space.stop();
    this.#replica.stop();
    const stopped = new RaftError("RAFT_SHUTDOWN", "the node stopped");
    this.#submissions.failAll(stopped);
    this.#readers.failAll(stopped);
    this.#questions.failAll(stopped);
    this.#administration.stop();
    this.#compaction.requests.refuse(
      new RaftError("RAFT_SHUTDOWN", "the node stopped before the snapshot was durable", {
        cause: this.#failure,
      }),
    );
  }

  #stoppedError(): RaftError {
    const what = this.#stopped ? "the node is stopped" : "the node is closing";
    return new RaftError("RAFT_SHUTDOWN", what, { cause: this.#failure });
  }

  /** Looks once a tick, for at most two election time-outs. */
  async #until(condition: () => boolean): Promise<void> {
    const { runtime, tuning } = this.#options;
    const deadline = this.#nowMs() + 2 * tuning.electionTimeoutMs;
    while (!condition() && !this.#stopped && this.#nowMs() < deadline) {
      await new Promise<void>((resolve) => {
        runtime.scheduler.after(tuning.tickMs, resolve);
      });
    }
  }

  #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }

  /** Read before the step, so that it is never later than what the step finds. */
  #leaseClock(): { monotonicMs?: number } {
    return this.#options.tuning.leaseReads ? { monotonicMs: this.#nowMs() } : {};
  }

  /** What this node would stamp at this moment. */
  now(): UnixMillis {
    return this.#stamps.now;
  }
}

function outsideError(): RaftError {
  return new RaftError("RAFT_NO_LEADER", "this node is not a member of the cluster: use another node");
}
