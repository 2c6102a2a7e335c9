import { coreTuning } from "./config.ts";
import type { CoreEvent, Effects, Input } from "./core/effects.ts";
import type { SnapshotMeta } from "./core/entry.ts";
import { FIRST_MACHINE_VERSION } from "./core/machine-version-codec.ts";
import { type MemberStatus, RaftCore } from "./core/raft-core.ts";
import { Administration } from "./driver/members/administration.ts";
import { AppendFrames } from "./driver/messages/append-frames.ts";
import { asStorageError } from "./driver/disk/failures.ts";
import { Frames } from "./driver/messages/frames.ts";
import { Lag } from "./driver/time/lag.ts";
import { Neighbours } from "./driver/members/neighbours.ts";
import { Outbox } from "./driver/messages/outbox.ts";
import { type RaftEvent, raftEventOf, type RaftListener } from "./driver/raft-events.ts";
import { Readers } from "./driver/commands/readers.ts";
import { type Backup, backupOf } from "./driver/snapshots/backup.ts";
import { type Position, Replica } from "./driver/commands/replica.ts";
import { LogCut } from "./driver/snapshots/log-cut.ts";
import { SnapshotRequests } from "./driver/snapshots/snapshot-requests.ts";
import { SnapshotRoom } from "./driver/snapshots/snapshot-room.ts";
import { Snapshots } from "./driver/snapshots/snapshots.ts";
import { SpaceWatch } from "./driver/disk/space-watch.ts";
import { StampClock } from "./driver/time/stamp-clock.ts";
import { StepLoop } from "./driver/step-loop.ts";
import { StorageQueue } from "./driver/disk/storage-queue.ts";
import { Submissions, type Submitter } from "./driver/commands/submissions.ts";
import { Ticker } from "./driver/time/ticker.ts";
import { TurnEnd } from "./driver/turn-end.ts";
import { RaftError } from "./errors.ts";
import type { NodeStatus, RaftNodeOptions } from "./raft-node-options.ts";
import type { Runtime } from "./runtime.ts";
import type { SnapshotView } from "./state-machine.ts";
import type { AdministrationRequest } from "./transport/administration-messages.ts";
import { encodeMessage, type WireMessage } from "./transport/message-codec.ts";
import { logIndex, type LogIndex, type NodeId, type UnixMillis } from "./units.ts";

export type { NodeMachine } from "./driver/commands/replica.ts";

/** Ticks between attempts at what was refused or may be lost: reads without an answer, commands without an outcome. */
const RETRY_TICKS = 5;
const ONE_VERSION = {
  min: FIRST_MACHINE_VERSION,
  max: FIRST_MACHINE_VERSION,
  initial: FIRST_MACHINE_VERSION,
};
const READY_RETRY_MS = 1000;
/** Warnings kept for a listener to come. */
const UNHEARD_MAX = 100;
/** Of a change of members that the leader makes by itself. */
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
  readonly #snapshotRequests = new SnapshotRequests();
  readonly #space: SpaceWatch;
  readonly #snapshotRoom: SnapshotRoom;
  readonly #logCut = new LogCut();
  readonly #frames: Frames;
  readonly #listeners = new Set<RaftListener>();
  /** Warnings from before there was a listener: the first one is told. */
  #unheard: RaftEvent[] = [];
  readonly #resendTicks: number;
  #ticks = 0;
  #lowSpace = false;
  /** Writes that are under way, oldest first. */
  readonly #persisting: { readonly opId: number; readonly sinceMs: number }[] = [];
  /** By the configuration that was applied last. */
  #isMember = true;
  /** By one that this node has known, be it the first members or what was in its log. */
  #wasMember: boolean;
  #closing = false;
  #stopped = false;
  #ready = false;
  #failure: Error | undefined;

  constructor(options: RaftNodeOptions) {
    const { runtime, data, tuning, nodeId, machine } = options;
    this.#options = options;
    const session = sessionOf(runtime);
    const { random } = runtime;
    const { bootstrap } = data;
    const versions = options.machineVersions ?? ONE_VERSION;
    const knownVersions = { machineVersionMax: versions.max, machineVersionInitial: versions.initial };
    const coreOptions = { ...coreTuning(tuning), ...knownVersions, nodeId, session, bootstrap, random };
    this.#core = new RaftCore(coreOptions, data.recovered);
    this.#wasMember = this.#isAmong(this.#core.status().members);
    this.#stamps = new StampClock(runtime.clock, tuning.clockSkewMsMax, {
      voters: () => this.#others(({ voter }) => voter),
      reachable: () => this.#others((member) => this.#neighbours.isReachable(member.nodeId)),
      send: (to, message) => this.#send(to, message),
      warn: (message) => this.#emit({ type: "warning", message }),
    });
    this.#resendTicks = coreOptions.electionTicks;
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
        if (entry.type === "config") this.#noteMembership(entry.index);
      },
      appliedRun: (run, results) => {
        this.#submissions.appliedRun(run, results);
        this.#administration.applied({ index: run.lastIndex, term: run.term });
      },
      progressed: (index) => this.#onProgress(index),
      restored: (meta) => this.#onRestored(meta),
      snapshotDue: (position, view) => this.#takeSnapshot(position, view),
      digested: (digest) => this.#step({ type: "proposeDigest", digest, now: this.#stamps.now }),
      failed: fail,
    });
    this.#space = new SpaceWatch(options.fileSystem, options.directory, tuning.lowSpaceBytes, runtime, {
      space: (low, freeBytes) => this.#onSpace(low, freeBytes),
      failed: failStorage,
    });
    const roomFor = (what: string): SnapshotRoom =>
      new SnapshotRoom(this.#space, runtime.clock, () =>
        this.#emit({ type: "warning", message: `the disk has no room for ${what}` }),
      );
    this.#snapshotRoom = roomFor("a snapshot beside the latest: until it has, the log grows");
    const roomForReceived = roomFor("the leader's snapshot: until it has, this node stays behind");
    const rate = tuning.snapshotBytesPerSecond;
    this.#snapshots = new Snapshots(data.snapshots, this.#storage, runtime, rate, roomForReceived, {
      send: (to, message) => this.#send(to, message),
      received: (from, term, snapshot) => this.#step({ type: "snapshotReceived", from, term, snapshot }),
      sent: (to, index, ok) => this.#step({ type: "snapshotSent", to, index, ok }),
      taken: (meta) => this.#onSnapshotTaken(meta),
      lackedRoom: (bytes) => {
        this.#snapshotRoom.ranOut(bytes);
        this.#replica.snapshotGivenUp();
        this.#snapshotRequests.refuse(noRoomError());
      },
      machineFailed: (error) => {
        this.#snapshotRoom.putOff();
        this.#replica.snapshotGivenUp();
        this.#snapshotRequests.refuse(error);
        this.#emit({ type: "warning", message: `${error.message}; until it does, the log grows` });
      },
      damaged: (error) => {
        this.#emit({ type: "warning", message: `the latest snapshot cannot be sent: ${error.message}` });
        this.#replica.snapshotNow();
      },
      installed: (meta) => this.#replica.restorable(meta),
      warn: (message) => this.#emit({ type: "warning", message }),
      failed: failStorage,
    });
    this.#ticker = new Ticker(runtime, tuning.tickMs, () => {
      // Without its clock a node that is not stopped neither leads nor follows.
      try {
        this.#tick();
      } catch (error) {
        fail(error);
      }
    });
    this.#frames = new Frames({
      message: (from, message) => this.#onMessage(from, message),
      warn: (message) => this.#emit({ type: "warning", message }),
      failed: fail,
    });
    this.#administration = new Administration({
      nodeId,
      session,
      leader: () => this.#core.status().leader,
      leads: () => this.#core.status().role === "leader",
      wallNow: () => this.#stamps.now,
      step: (input) => this.#step(input),
      send: (to, message) => this.#send(to, message),
    });
    this.#neighbours = new Neighbours({
      nodeId,
      core: this.#core,
      transport: options.transport,
      fileSystem: options.fileSystem,
      directory: options.directory,
      identity: data.identity,
      addresses: options.addresses,
      moveTicks: coreOptions.electionTicks,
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
    this.#neighbours.configurationChanged();
    await transport.start({
      onFrame: (from, frame) => this.#frames.take(from, frame),
      onConnected: (peer) => this.#onReachable(peer, true),
      onDisconnected: (peer) => this.#onReachable(peer, false),
      onGone: (peer) => this.#onGone(peer),
      admit: (peer) => this.#neighbours.admit(peer),
      onWarning: (message) => this.#emit({ type: "warning", message }),
    });
    if (data.warning !== undefined) this.#emit({ type: "warning", message: data.warning });
    await this.#space.start();
    this.#ticker.start();
    void this.#becomeReady();
  }

  submit(data: Uint8Array, timeoutMs: number, submitter: Submitter): void {
    if (this.#stopped || this.#closing) {
      submitter.failed(this.#stoppedError());
      return;
    }
    if (this.#isOutside) {
      submitter.failed(outsideError());
      return;
    }
    this.#submissions.add(data, this.#nowMs() + timeoutMs, submitter);
    this.#flushSoon();
  }

  readBarrier(timeoutMs: number): Promise<LogIndex> {
    return this.#isOutside ? Promise.reject(outsideError()) : this.#barrier(timeoutMs);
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
    if (this.#isOutside) throw outsideError();
    await this.#readers.appliedAtLeast(index, this.#nowMs() + timeoutMs);
  }

  /** Has the leader see to it, whoever that is; resolves with the index of the configuration, or 0 for a transfer. */
  administer(wish: AdministrationRequest, timeoutMs: number): Promise<LogIndex> {
    if (this.#stopped) return Promise.reject(this.#stoppedError());
    return this.#administration.ask(wish, this.#nowMs() + timeoutMs);
  }

  /** Resolves, once it is durable, with the index of a snapshot of at least what is applied now. */
  async takeSnapshot(): Promise<LogIndex> {
    // Who asks may have made room just now.
    await this.#space.look();
    if (this.#stopped) throw this.#stoppedError();
    const { appliedIndex } = this.#replica;
    const { snapshotIndex } = this.#core.status();
    if (appliedIndex <= snapshotIndex) return snapshotIndex;
    const taken = this.#snapshotRequests.add(appliedIndex);
    this.#replica.snapshotNow();
    return taken;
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
    // Whoever is no member is not sent what is committed, and so not ready to show it.
    const ready = this.#ready && members.some((member) => member.nodeId === this.#options.nodeId);
    const { appliedIndex, machineVersion } = this.#replica;
    const unknownMessages = this.#frames.unknown;
    const clockOffsetMs = this.#stamps.offsetMs;
    return { ...status, members, appliedIndex, ready, machineVersion, unknownMessages, clockOffsetMs };
  }

  /** The core, for checks. */
  get core(): RaftCore {
    return this.#core;
  }

  /**
   * Calls the listener with every event from now on, and with the failure if there was one. The first listener also hears the
   * warnings from before it: those of the start come before anybody can listen.
   */
  on(listener: RaftListener): () => void {
    this.#listeners.add(listener);
    const missed = this.#unheard;
    this.#unheard = [];
    const error = this.#failure;
    if (error !== undefined) missed.push({ type: "fatal", error });
    if (missed.length > 0)
      this.#options.runtime.scheduler.endOfTurn(() => {
        for (const event of missed) listener(event);
      });
    return () => this.#listeners.delete(listener);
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
    this.#loop.give(input);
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
    return this.#options.transport.send(to, encodeMessage(message));
  }

  #onMessage(from: NodeId, message: WireMessage): void {
    if (this.#stopped) return;
    if (message.type === "SnapshotChunk") this.#snapshots.onChunk(from, message);
    else if (message.type === "SnapshotAck") this.#snapshots.onAck(from, message);
    else if (message.type === "Administer") this.#administration.onRequest(from, message);
    else if (message.type === "AdministerReply") this.#administration.onReply(message);
    else if (message.type === "ClockReport") this.#stamps.heard(from, message.wallMs);
    else this.#step({ type: "message", from, message, now: this.#stamps.now, ...this.#leaseClock() });
  }

  #onPersisted(opId: number): void {
    const now = this.#nowMs();
    while (this.#persisting[0] !== undefined && this.#persisting[0].opId <= opId) {
      const { sinceMs } = this.#persisting.shift() as { sinceMs: number };
      this.#emit({ type: "persisted", ms: now - sinceMs });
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
    if (this.#ticks % RETRY_TICKS !== 0 || leader === null) return;
    if (role !== "leader") {
      const sentBy = this.#ticks - this.#resendTicks;
      const again = this.#submissions.repeat(term, sentBy, this.#ticks, this.#stamps.now);
      if (again !== undefined) this.#step(again);
    }
    this.#administration.pump();
    this.#flushSoon();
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
    const { transport } = this.#options;
    this.#outbox.flush((to, message) =>
      transport.send(to, this.#appends.encode(message, transport.versionOf(to))),
    );
    this.#appends.forget();
  }

  /**
   * Whoever has been removed is told nothing more. What its callers wait for it would never see: they can ask another node at
   * once, rather than after their time-out.
   */
  #noteMembership(index: LogIndex): void {
    const { members } = this.#core.configurationAt(index).configuration;
    this.#isMember = this.#isAmong(members);
    this.#wasMember ||= this.#isMember;
  }

  #isAmong(members: readonly { readonly nodeId: NodeId }[]): boolean {
    return members.some(({ nodeId }) => nodeId === this.#options.nodeId);
  }

  #dismiss(): void {
    // What is known to be committed is still applied here, and answered.
    if (!this.#isOutside || this.#replica.appliedIndex < this.#core.status().commitIndex) return;
    this.#submissions.failAll(outsideError());
    this.#readers.failAll(outsideError());
  }

  /**
   * Whether this node was removed. A newcomer is none of the members either while it applies what was before it; and a
   * leader that has removed itself still leads until that is known to be committed.
   */
  get #isOutside(): boolean {
    if (this.#isMember || !this.#wasMember || this.#core.leader === this.#options.nodeId) return false;
    return !this.#isAmong(this.#core.status().members);
  }

  #onProgress(index: LogIndex): void {
    this.#readers.applied(index);
    this.#dismiss();
    this.#snapshots.reached(index);
    if (this.#snapshotRequests.any) this.#replica.snapshotNow();
    this.#flushSoon();
  }

  #onRestored(meta: SnapshotMeta): void {
    this.#submissions.restored(meta);
    this.#administration.restored(meta);
    this.#snapshotRequests.taken(meta.index);
    this.#noteMembership(meta.index);
    this.#onProgress(meta.index);
    this.#emit({ type: "snapshot-restored", index: meta.index });
  }

  /** Begins a snapshot of the machine as it is now; the log is cut once it is durable (§7). */
  #takeSnapshot({ index, term, at }: Position, view: () => SnapshotView): void {
    if (this.#snapshots.taking) return;
    const { configuration, index: configurationIndex } = this.#core.configurationAt(index);
    // Of a node that has just joined, and not read yet who the members are: a snapshot has to name them.
    if (configuration.members.length === 0) return;
    if (!this.#snapshotRoom.has(this.#replica.snapshotBytes, this.#snapshotRequests.any)) {
      this.#snapshotRequests.refuse(noRoomError());
      return;
    }
    this.#replica.snapshotBegun();
    const { machineVersion } = this.#replica;
    const first = { index, term, at, configuration, configurationIndex };
    const meta = machineVersion === FIRST_MACHINE_VERSION ? first : { ...first, machineVersion };
    this.#snapshots.take(meta, view, this.#space.snapshotBytesMax);
  }

  #onSnapshotTaken(meta: SnapshotMeta): void {
    this.#snapshots.giveUpOutgrown(this.#replica.appliedBytes, 2 * this.#options.tuning.snapshotAfterBytes);
    const { neededFrom } = this.#snapshots;
    const compactThrough = logIndex(Math.min(meta.index, this.#replica.compactThrough));
    // What followers have still to fetch stays on the disk alone. Where room is short, they had better be sent a snapshot.
    const fetched = this.#lowSpace ? compactThrough : this.#core.fetchedByAll;
    const through = this.#logCut.through(logIndex(Math.min(compactThrough, neededFrom)), fetched);
    const readableAfter = logIndex(Math.min(through, neededFrom));
    this.#step({ type: "snapshotTaken", snapshot: meta, compactThrough, readableAfter });
    this.#emit({ type: "snapshot-taken", index: meta.index });
    this.#snapshotRequests.taken(meta.index);
    if (this.#snapshotRequests.any) this.#replica.snapshotNow();
    this.#cutLog(readableAfter);
  }

  #cutLog(through: LogIndex): void {
    this.#options.data.log
      .compact(through)
      .catch((error: unknown) => this.#fail(asStorageError(error, this.#options.directory)));
  }

  #onCoreEvent(event: CoreEvent): void {
    if (event.type === "RoleChanged" && event.role !== "leader") this.#snapshots.cancelSending();
    if (event.type === "LeaderChanged") {
      this.#dismiss();
      this.#flushSoon();
    }
    this.#administration.onCoreEvent(event);
    if (event.type === "ConfigurationChanged") this.#neighbours.configurationChanged();
    this.#emit(raftEventOf(event));
  }

  #onReachable(nodeId: NodeId, reachable: boolean): void {
    if (this.#stopped) return;
    this.#neighbours.noteReachable(nodeId, reachable);
    if (!reachable) this.#step({ type: "unreachable", nodeId });
    // Before anything else, so that a candidate knows the clock of whoever votes for it.
    else this.#stamps.tell(nodeId);
    this.#emit({ type: "reachable", nodeId, reachable });
  }

  #noteMove(member: NodeId, address: string): void {
    const change = { type: "move", nodeId: member, address } as const;
    this.#step({ type: "changeMembership", id: NOBODY_ASKED, change, now: this.#stamps.now });
  }

  #onGone(nodeId: NodeId): void {
    if (!this.#stopped) this.#step({ type: "gone", nodeId });
  }

  #onSpace(low: boolean, freeBytes: number): void {
    if (low !== this.#lowSpace) {
      const what = low ? "commands are refused from now on" : "commands are taken again";
      this.#emit({ type: "warning", message: `${freeBytes} bytes are free on the disk: ${what}` });
    }
    this.#lowSpace = low;
    if (this.#space.snapshotBytesMax < 0) this.#snapshots.yieldRoom();
    // Nothing makes the log grow any more, and so nothing else would make it short.
    else if (low && this.#replica.bytesSinceSnapshot > this.#options.tuning.lowSpaceBytes / 4) {
      this.#replica.snapshotNow();
    }
    this.#step({ type: "space", low });
  }

  /** Ready: a barrier asked for after the start has been confirmed by the leader, and its index is applied here. */
  async #becomeReady(): Promise<void> {
    while (!this.#stopped) {
      try {
        const index = await this.#barrier(READY_RETRY_MS);
        this.#ready = true;
        this.#emit({ type: "ready", index });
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
    this.#emit({ type: "fatal", error });
  }

  #stop(): void {
    this.#stopped = true;
    this.#ready = false;
    this.#loop.stop();
    this.#ticker.stop();
    this.#space.stop();
    this.#replica.stop();
    const stopped = new RaftError("RAFT_SHUTDOWN", "the node stopped");
    this.#submissions.failAll(stopped);
    this.#readers.failAll(stopped);
    this.#administration.stop();
    this.#snapshotRequests.refuse(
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

  #emit(event: RaftEvent): void {
    if (this.#listeners.size === 0 && event.type === "warning" && this.#unheard.length < UNHEARD_MAX)
      this.#unheard.push(event);
    for (const listener of this.#listeners) listener(event);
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

  *#others(which: (member: MemberStatus) => boolean): Iterable<NodeId> {
    for (const member of this.#core.status().members) {
      if (member.nodeId !== this.#options.nodeId && which(member)) yield member.nodeId;
    }
  }
}

function noRoomError(): RaftError {
  return new RaftError("RAFT_LOW_SPACE", "the disk has no room for a snapshot beside the latest");
}

function outsideError(): RaftError {
  return new RaftError("RAFT_NO_LEADER", "this node is no member of the cluster");
}

/** A random safe integer of at least 1. */
function sessionOf({ random }: Runtime): number {
  return (random.uint32() & 0x1f_ffff) * 0x1_0000_0000 + random.uint32() || 1;
}
