import type { Effects, Input } from "../../core/effects.ts";
import type { Entry, EntryList } from "../../core/entry.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { decodeStateDigest } from "../../core/state-digest.ts";
import type { SetAside } from "../../core/verdict.ts";
import { RaftError } from "../../errors.ts";
import type { RaftNodeOptions } from "../../raft-node-options.ts";
import type { Failure } from "../../set-aside.ts";
import {
  noteApplied,
  readApplied,
  removeFailure,
  storedFailure,
  writeFailure,
} from "../../storage/halt-files.ts";
import type { HaltReport } from "../../transport/halt-message.ts";
import type { LogIndex, NodeId, UnixMillis } from "../../units.ts";
import type { NodeMachine, Replica, ReplicaHandler } from "../commands/replica.ts";
import { asStorageError } from "../disk/failures.ts";
import { ApplyGate } from "./apply-gate.ts";
import { describeFailure, isSameFailure } from "./describe-failure.ts";
import { Hearing } from "./hearing.ts";
import { ApplyFailure, type NodeSetAside, obeyingMachine } from "./obeying-machine.ts";
import { Rebuild, type Thrown } from "./rebuild.ts";
import { Verdicts } from "./verdicts.ts";

const PER_HOUR_MAX = 12;
/** A member is out of reach after this many election time-outs of silence. */
const SILENT_TIMEOUTS = 3;

export interface SettingAsideHost {
  readonly core: RaftCore;
  /** The node's own replica. */
  readonly replica: () => Replica;
  /** Another replica of the same machine. */
  readonly replicaWith: (handler: ReplicaHandler) => Replica;
  readonly isTakingSnapshot: () => boolean;
  readonly now: () => UnixMillis;
  readonly step: (input: Input) => void;
  readonly send: (to: NodeId, message: HaltReport) => void;
  readonly warn: (message: string) => void;
  /** The machine is whole again. */
  readonly resumed: () => void;
  readonly failed: (error: unknown) => void;
}

/** A node's part in setting entries aside: it rebuilds the machine, halts, and goes on after the verdict. See README.md. */
export class SettingAside {
  /** The machine for the node's replicas. */
  readonly machine: NodeMachine;
  readonly hearing: Hearing;
  readonly #options: RaftNodeOptions;
  readonly #aside: NodeSetAside;
  readonly #host: SettingAsideHost;
  readonly #verdicts = new Verdicts();
  readonly #gate: ApplyGate;
  /** Earlier processes have certainly applied the log up to here, and certainly not beyond `#passedMax`. */
  #passedMin = 0;
  #passedMax: number;
  /** Nor have they seen an entry of a later term. Such an entry may replace one that was never committed. */
  readonly #termAtStart: number;
  /** The failure on the disk. Nothing from its entry on is applied. */
  #failure: Failure | undefined;
  /** Whether this process has tried that entry. It may run another program than the one that failed. */
  #hasTried = false;
  /** From a throw until it is rebuilt, the machine is of no use to anybody. */
  #isReset = false;
  /** The rebuild, or the write, that the entries wait for. */
  #work: Promise<void> | undefined;
  #rebuild: Rebuild | undefined;
  /** A leader's snapshot is about to replace the machine, so rebuilding it is pointless. */
  #isSuperseded = false;
  #stopped = false;

  constructor(options: RaftNodeOptions, aside: NodeSetAside, host: SettingAsideHost) {
    const { nodeId, machine, runtime, tuning } = options;
    const { core } = host;
    this.#options = options;
    this.#aside = aside;
    this.#host = host;
    this.machine = obeyingMachine(machine, aside, this.#verdicts);
    this.#gate = new ApplyGate(nodeId, core, (entry) => this.#onVerdict(entry));
    // A node applies only what is on its own disk.
    this.#passedMax = core.log.lastIndex;
    this.#termAtStart = core.log.lastTerm;
    this.hearing = new Hearing({
      ...host,
      nodeId,
      verdicts: this.#verdicts,
      silentMs: SILENT_TIMEOUTS * tuning.electionTimeoutMs,
      nowMs: () => runtime.clock.monotonicMs(),
      ownReport: () => ({
        passed: Math.max(this.#passedMin, host.replica().appliedIndex),
        ...(this.#failure && this.#hasTried && !this.#isDecided(this.#failure) && { failure: this.#failure }),
      }),
      isOverLimit: () => this.#verdicts.countInHourBefore(host.now()) >= (aside.perHourMax ?? PER_HOUR_MAX),
      append: (verdict) => host.step({ type: "appendVerdict", verdict, now: host.now() }),
    });
  }

  async start(): Promise<void> {
    const { fileSystem, directory } = this.#options;
    this.#passedMin = await readApplied(fileSystem, directory);
    this.#failure = await storedFailure(fileSystem, directory);
    // An earlier process may have died before the file's name, or its removal, was durable.
    await fileSystem.syncDirectory(directory);
    if (this.#failure?.isFresh === true && this.#failure.release === this.#aside.release)
      this.#passedMax = this.#failure.index - 1;
  }

  /** Whether the node neither applies nor takes commands. */
  get isHalted(): boolean {
    return this.#isReset || this.#failure !== undefined;
  }

  get isReset(): boolean {
    return this.#isReset;
  }

  /** The last entry that this node may apply. */
  get horizon(): number {
    return this.#gate.horizon;
  }

  /** Up to here, it is known which entries are set aside. A later one may yet be. */
  get finalIndex(): number {
    return this.#gate.isOpen ? this.#host.replica().appliedIndex : 0;
  }

  setAsideAt(index: number): SetAside | undefined {
    return this.#verdicts.setAsideAt(index);
  }

  /** A snapshot has both an entry and its verdict, or neither. So whoever finds a verdict can tell whether it was obeyed. */
  maySnapshotAt(index: LogIndex): boolean {
    return !this.#isReset && !this.#verdicts.isOpenAt(index);
  }

  /** Takes the effects of a step, and returns the entries to apply now. */
  admit(effects: Effects): EntryList {
    if (effects.restore !== undefined && this.#isReset) {
      this.#isSuperseded = true;
      this.#rebuild?.abort();
    }
    const wasOpen = this.#gate.isOpen;
    this.#gate.look(effects);
    if (wasOpen && effects.committed.length === 0) return [];
    this.#advance();
    return this.#take(effects.committed);
  }

  /** The replica has applied entries, or restored a snapshot. */
  progressed(): void {
    this.#advance();
  }

  /** The replica has stopped on this error. */
  onFailure(thrown: unknown): void {
    if (!(thrown instanceof ApplyFailure)) return this.#host.failed(thrown);
    const { appliedIndex, machineVersion } = this.#host.replica();
    // A halted node applies only entries that it has passed before.
    const mayRebuild = !this.isHalted && machineVersion >= (this.#aside.fromVersion ?? 1);
    const first = mayRebuild ? describeFailure(thrown.cause, this.#aside) : undefined;
    if (first === undefined) return this.#host.failed(thrown.cause);
    this.#gate.rewind(appliedIndex);
    this.#host.warn(`the machine has thrown, and is rebuilt from its snapshot and log: ${first.error}`);
    this.#experiment(() => this.#confirm(thrown, first));
  }

  stop(): void {
    this.#stopped = true;
    this.#rebuild?.abort();
    this.hearing.close();
  }

  /** Resolves when no file is in use any more. */
  async close(): Promise<void> {
    const { fileSystem, directory } = this.#options;
    const { appliedIndex, machineVersion } = this.#host.replica();
    await this.#work;
    if (machineVersion >= (this.#aside.fromVersion ?? 1))
      await noteApplied(fileSystem, directory, appliedIndex).catch(() => undefined);
  }

  /** Lends the machine to `work`, and then rebuilds it to where the node's replica is. */
  #experiment(work: () => Promise<void>): void {
    const replica = this.#host.replica();
    this.#isReset = true;
    this.#aside.reset();
    this.#run(async () => {
      try {
        await work();
        await this.#rebuildThrough(replica.appliedIndex);
      } catch (error) {
        if (!this.#isSuperseded) throw error instanceof ApplyFailure ? error.cause : error;
      }
      replica.resume();
    });
  }

  /** Tries the entries again on a rebuilt machine, and halts at the one that fails. @throws if the node must stop */
  async #confirm({ cause, last }: ApplyFailure, first: SetAside): Promise<void> {
    const known = this.#verdicts.size;
    const again = await this.#tryThrough(last);
    // A verdict that has come meanwhile may be about this entry. If it is not, the entry fails once more.
    if (this.#isAbandoned || this.#verdicts.size > known) return;
    const second = this.#describe(again);
    if (again === undefined || second === undefined || !isSameFailure(first, second)) throw cause;
    const { index } = again;
    if (this.#verdicts.has(index) || this.#isKnownPassed(index)) throw cause;
    const isFresh = index > this.#passedMax || (this.#host.core.log.termAt(index) ?? 0) > this.#termAtStart;
    await this.#halt({ index, ...first, isFresh });
  }

  /** Tries the entry at which an earlier process has halted. The node keeps that one's promise, whatever it finds. */
  async #retry(earlier: Failure): Promise<void> {
    const { index } = earlier;
    const again = await this.#tryThrough(index);
    if (this.#isAbandoned) return;
    if (again === undefined) {
      this.#passedMin = index;
      this.#hasTried = true;
      return;
    }
    const now = this.#describe(again);
    if (now === undefined) throw again.error;
    await this.#halt({ index, ...now, isFresh: earlier.isFresh && isSameFailure(earlier, now) });
  }

  async #halt(failure: Failure): Promise<void> {
    await this.#onDisk((fileSystem, directory) => writeFailure(fileSystem, directory, failure));
    this.#failure = failure;
    this.#hasTried = true;
    // The members can agree while the machine is rebuilt once more.
    this.hearing.pump();
  }

  async #tryThrough(last: number): Promise<Thrown | undefined> {
    return (await this.#rebuildThrough(this.#host.replica().appliedIndex)).tryThrough(last);
  }

  #describe(thrown: Thrown | undefined): SetAside | undefined {
    return thrown?.error instanceof ApplyFailure
      ? describeFailure(thrown.error.cause, this.#aside)
      : undefined;
  }

  get #isAbandoned(): boolean {
    return this.#isSuperseded || this.#stopped;
  }

  async #rebuildThrough(index: LogIndex): Promise<Rebuild> {
    const { core } = this.#host;
    const { runtime, tuning } = this.#options;
    // A snapshot that is being written would replace the one that is read.
    while (this.#host.isTakingSnapshot() && !this.#stopped)
      await new Promise<void>((resolve) => void runtime.scheduler.after(tuning.tickMs, resolve));
    const rebuild = new Rebuild(core.log, (handler) => this.#host.replicaWith(handler));
    this.#rebuild = rebuild;
    if (this.#isAbandoned) rebuild.abort();
    else {
      this.#aside.reset();
      await rebuild.through(core.snapshot, index);
    }
    return rebuild;
  }

  /** A digest in the log shows that a majority has applied its index. */
  #isKnownPassed(index: LogIndex): boolean {
    const digests = [...this.#host.core.log.ofType("digest")];
    return index <= this.#passedMin || digests.some(({ data }) => decodeStateDigest(data).index >= index);
  }

  #onVerdict(entry: Entry): void {
    const verdict = this.#verdicts.add(entry);
    const isNews = entry.index > this.#host.core.view().snapshotIndex;
    if (verdict === undefined || !isNews) return;
    const { index, setAside } = verdict;
    if (setAside !== undefined && index <= this.#host.replica().appliedIndex) throw passedError(index);
    if (index !== this.#failure?.index) return;
    this.hearing.close(verdict);
    this.#host.warn(
      setAside === undefined
        ? `a member can apply entry ${index}, so it stands`
        : `entry ${index} is set aside`,
    );
  }

  #isDecided({ index }: Failure): boolean {
    return this.#verdicts.has(index) || this.#host.core.view().snapshotIndex >= index;
  }

  /** Takes the next step of a halt, once the replica has reached the entry before the failed one. */
  #advance(): void {
    const failure = this.#failure;
    if (!this.isHalted || this.#work !== undefined) return;
    const { appliedIndex } = this.#host.replica();
    if (appliedIndex < Math.max((failure?.index ?? 1) - 1, this.#host.core.view().snapshotIndex)) return;
    if (failure !== undefined && this.#isDecided(failure)) this.#run(() => this.#lift());
    // Only a node that has read the verdicts so far knows that its entry has none.
    else if (failure !== undefined && !this.#hasTried && this.#gate.isOpen)
      this.#experiment(() => this.#retry(failure));
    else if (this.#isReset) this.#resume();
  }

  /** The file goes first, because it tells the next process that this one has not passed the entry. */
  async #lift(): Promise<void> {
    await this.#onDisk(removeFailure);
    this.#failure = undefined;
    this.hearing.close();
  }

  #resume(): void {
    [this.#isReset, this.#isSuperseded, this.#rebuild] = [false, false, undefined];
    this.#aside.resume?.();
    this.#host.resumed();
  }

  /** No entry is applied until the work is done. */
  #run(work: () => Promise<void>): void {
    this.#work = work()
      .then(() => this.#afterWork())
      .catch((error: unknown) => this.#host.failed(error));
  }

  #afterWork(): void {
    this.#work = undefined;
    if (this.#stopped) return;
    this.#advance();
    const entries = this.#take([]);
    if (entries.length > 0) this.#host.replica().apply(entries, "last");
  }

  #take(committed: EntryList): EntryList {
    if (this.#work !== undefined) return [];
    return this.#gate.take((this.#failure?.index ?? Number.POSITIVE_INFINITY) - 1, committed);
  }

  async #onDisk(write: typeof removeFailure): Promise<void> {
    const { fileSystem, directory } = this.#options;
    await write(fileSystem, directory).catch((error: unknown) => {
      throw asStorageError(error, directory);
    });
  }
}

function passedError(index: LogIndex): RaftError {
  return new RaftError(
    "RAFT_STATE_DIVERGED",
    `the cluster has set entry ${index} aside, but this node has applied it, so its answers from there on are void. ` +
      "Start it again. If it stops in the same way, remove it, and let it join with a new id and an empty data directory",
  );
}
