import type { ResolvedTuning } from "../../config.ts";
import { type Entry, entryBytes, type EntryList, type SnapshotMeta } from "../../core/entry.ts";
import type { Run } from "../../core/run.ts";
import { runsOf } from "../../core/run-list.ts";
import { FIRST_MACHINE_VERSION } from "../../core/machine-version-codec.ts";
import { below, type Random } from "../../core/random.ts";
import type { StateDigest } from "../../core/state-digest.ts";
import { decodeVerdict } from "../../core/verdict.ts";
import { RaftError } from "../../errors.ts";
import type { Runtime } from "../../runtime.ts";
import type { SnapshotView } from "../../state-machine.ts";
import type { SnapshotStore } from "../../storage/snapshot-store.ts";
import { logIndex, type LogIndex, term, unixMillis } from "../../units.ts";
import { ApplyQueue, type ApplyQueueHandler, type ApplyWhen } from "./apply-queue.ts";
import { DigestChecks } from "./digest-checks.ts";
import { MachineVersion, type MachineVersions } from "../members/machine-versions.ts";
import { TrailingLog } from "../disk/trailing-log.ts";
import type { TurnEnd } from "../turn-end.ts";

/** The state machine as the driver uses it: it applies encoded entries. */
export interface NodeMachine {
  apply(entry: Entry, version: number): unknown;
  /** Replaces `apply` for consecutive commands with the same term and time. Returns one result per command. */
  applyRuns?(runs: readonly Run[], version: number): readonly unknown[];
  /** Announces the entries that will be applied next. */
  expect?(entries: readonly Entry[]): void;
  snapshot(): SnapshotView;
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
  onVersion?(version: number): void;
  stateDigest?(): Uint8Array | string;
  /** The machine leaves out the entries that are set aside. */
  readonly obeysVerdicts?: true;
}

export interface ReplicaHandler {
  applied(entry: Entry, result: unknown): void;
  /** Like `applied`, for a batch of commands. */
  appliedRun(run: Run, results: readonly unknown[]): void;
  /** Called after each slice of entries. */
  progressed(index: LogIndex): void;
  restored(meta: SnapshotMeta): void;
  /** The log has grown enough for a snapshot of the machine as it is now. */
  snapshotDue(position: Position, view: () => SnapshotView): void;
  /** This replica's digest at an index at which every replica takes one. */
  digested(digest: StateDigest): void;
  failed(error: unknown): void;
}

/** The last entry that the machine's state includes. */
export type Position = Pick<Entry, "index" | "term" | "at">;

/** Owns the machine and its applied index: applies entries, restores snapshots, and signals when a snapshot is due. */
export class Replica {
  readonly #machine: NodeMachine;
  readonly #snapshots: Pick<SnapshotStore, "read">;
  readonly #tuning: Pick<ResolvedTuning, "snapshotAfterBytes" | "snapshotAfterShare">;
  readonly #random: Random;
  readonly #handler: ReplicaHandler;
  readonly #queue: ApplyQueue;
  readonly #trailingLog: TrailingLog;
  readonly #version: MachineVersion;
  readonly #digests: DigestChecks | undefined;
  #position: Position = { index: logIndex(0), term: term(0), at: unixMillis(0) };
  #snapshotBytes = 0;
  /** The share of the configured log growth that triggers the next snapshot. */
  #snapshotJitter = 1;
  #restoring = false;
  #stopped = false;

  constructor(
    machine: NodeMachine,
    snapshots: Pick<SnapshotStore, "read">,
    runtime: Runtime,
    turn: Pick<TurnEnd, "last">,
    tuning: ResolvedTuning,
    versions: MachineVersions,
    handler: ReplicaHandler,
  ) {
    this.#machine = machine;
    this.#snapshots = snapshots;
    this.#tuning = tuning;
    this.#random = runtime.random;
    this.#handler = handler;
    this.#trailingLog = new TrailingLog(tuning.trailingLogBytes);
    this.#version = new MachineVersion(versions);
    if (machine.stateDigest !== undefined) {
      this.#digests = new DigestChecks(tuning.digestEveryEntries, machine.stateDigest.bind(machine));
    }
    const mode = machine.applyRuns === undefined ? "entries" : "lists";
    const queueHandler: ApplyQueueHandler = {
      expect: (entries) => machine.expect?.(entries),
      apply: (entries) => this.#apply(entries),
      restore: (meta) => this.#restoreAndNotify(meta),
      applied: () => this.#onApplied(),
      failed: (error) => handler.failed(error),
    };
    this.#queue = new ApplyQueue(runtime.clock, turn, queueHandler, mode);
  }

  get appliedIndex(): LogIndex {
    return this.#position.index;
  }

  /** Which version of the machine is in force after `appliedIndex`. */
  get machineVersion(): number {
    return this.#version.current;
  }

  /** The size of the latest snapshot; 0 without one. */
  get snapshotBytes(): number {
    return this.#snapshotBytes;
  }

  /** Bytes applied since the start. */
  get appliedBytes(): number {
    return this.#trailingLog.bytes;
  }

  /** Bytes applied since the last snapshot began. */
  get bytesSinceSnapshot(): number {
    return this.#trailingLog.bytesSinceSnapshot;
  }

  /** The last index that can be compacted while keeping `trailingLogBytes` for slow followers; 0 if none. */
  get compactThrough(): LogIndex {
    return this.#trailingLog.compactThrough();
  }

  /**
   * Restores the machine from the latest snapshot, which `meta` describes.
   *
   * @param covered the entries up to the snapshot that the log still has
   */
  async load(meta: SnapshotMeta, covered: EntryList = [], chunks = this.#snapshots.read()): Promise<void> {
    this.#version.restored(meta.machineVersion ?? FIRST_MACHINE_VERSION);
    if (this.#version.current !== FIRST_MACHINE_VERSION) this.#machine.onVersion?.(this.#version.current);
    await this.#machine.restore(this.#measured(chunks));
    this.#position = { index: meta.index, term: meta.term, at: meta.at };
    this.#trailingLog.restored(runsOf(covered));
    this.#digests?.restored();
  }

  /** Queues entries for applying. */
  apply(entries: EntryList, when: ApplyWhen): void {
    this.#queue.entries(entries, when);
  }

  /** Queues a restore. It runs once `restorable` reports that the snapshot is durable. */
  restore(meta: SnapshotMeta): void {
    this.#queue.restore(meta);
  }

  restorable(meta: SnapshotMeta): void {
    this.#queue.restorable(meta);
  }

  /** Requests a snapshot regardless of log growth. Does nothing during a restore. */
  snapshotNow(): void {
    if (!this.#restoring) this.#handler.snapshotDue(this.#position, () => this.#snapshot());
  }

  snapshotStarted(): void {
    this.#trailingLog.snapshotStarted();
    // Without randomness all members would write snapshots at the same time, and clients would wait longer.
    this.#snapshotJitter = 1 - below(this.#random, 1000) / 4000;
  }

  /** The current snapshot was aborted, so a snapshot is still due. */
  snapshotAborted(): void {
    this.#trailingLog.snapshotAborted();
  }

  stop(): void {
    this.#stopped = true;
    this.#queue.stop();
  }

  /** Leaves the machine alone until `resume`. */
  pause(): void {
    this.#queue.stop();
  }

  /** Goes on after a pause or a failure, with a machine that is at `appliedIndex` again. */
  resume(): void {
    if (!this.#stopped) this.#queue.resume();
  }

  #apply(entries: EntryList): void {
    const until = this.#digests?.entriesUntilDue(this.#position.index) ?? entries.length;
    if (until < entries.length) {
      this.#apply(entries.slice(0, until));
      this.#apply(entries.slice(until));
      return;
    }
    if (this.#machine.applyRuns === undefined) for (const entry of entries) this.#applyEntry(entry);
    else this.#applyLists(runsOf(entries));
    const digest = this.#digests?.reached(this.#position.index);
    if (digest !== undefined) this.#handler.digested(digest);
  }

  #applyEntry(entry: Entry): void {
    const result = this.#dispatch(entry);
    this.#position = entry;
    this.#trailingLog.applied(entry.index, entryBytes(entry));
    this.#handler.applied(entry, result);
  }

  /** Batches commands with the same term and time stamp, even from different proposers. */
  #applyLists(runs: readonly Run[]): void {
    for (let from = 0, to = 1; from < runs.length; from = to, to += 1) {
      const { type, term: inTerm, at } = runs[from] as Run;
      while (runs[to]?.type === type && runs[to]?.term === inTerm && runs[to]?.at === at) to += 1;
      const list = runs.slice(from, to);
      if (type === "command") this.#applyList(list);
      else for (const run of list) this.#applyEntry(run.entryAt(0));
    }
  }

  #applyList(runs: readonly Run[]): void {
    this.#version.check();
    const results = this.#machine.applyRuns?.(runs, this.#version.current) ?? [];
    let offset = 0;
    for (const run of runs) {
      this.#position = { index: run.lastIndex, term: run.term, at: run.at };
      this.#trailingLog.applied(run.lastIndex, run.bytes);
      this.#handler.appliedRun(run, runs.length === 1 ? results : results.slice(offset, offset + run.length));
      offset += run.length;
    }
  }

  #dispatch(entry: Entry): unknown {
    switch (entry.type) {
      case "command":
        this.#version.check();
        return this.#machine.apply(entry, this.#version.current);
      case "version":
        if (this.#version.switched(entry.data)) this.#machine.onVersion?.(this.#version.current);
        return undefined;
      case "digest":
        this.#digests?.check(entry.data);
        return undefined;
      case "noop":
        // A log of the first release names no version, so the option applies.
        if (entry.data.length > 0 && this.#version.begun(entry.data)) {
          this.#machine.onVersion?.(this.#version.current);
        }
        return undefined;
      case "verdict":
        if (this.#machine.obeysVerdicts !== true) refuseVerdict(entry);
        return undefined;
      case "config":
      case "cluster":
        return undefined;
      default:
        return entry.type satisfies never;
    }
  }

  async #restoreAndNotify(meta: SnapshotMeta): Promise<void> {
    this.#restoring = true;
    await this.load(meta);
    this.#restoring = false;
    if (!this.#stopped) this.#handler.restored(meta);
  }

  #snapshot(): SnapshotView {
    const view = this.#machine.snapshot();
    const verify = view.verify?.bind(view);
    return { encode: () => this.#measured(view.encode()), ...(verify && { verify }) };
  }

  async *#measured(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    let bytes = 0;
    for await (const chunk of chunks) {
      bytes += chunk.length;
      yield chunk;
    }
    this.#snapshotBytes = bytes;
  }

  #onApplied(): void {
    this.#handler.progressed(this.#position.index);
    const { snapshotAfterBytes, snapshotAfterShare } = this.#tuning;
    const dueBytes = Math.max(snapshotAfterBytes, snapshotAfterShare * this.#snapshotBytes);
    if (this.#trailingLog.bytesSinceSnapshot < this.#snapshotJitter * dueBytes) return;
    this.#handler.snapshotDue(this.#position, () => this.#snapshot());
  }
}

function refuseVerdict({ data }: Entry): void {
  const { index, setAside } = decodeVerdict(data);
  if (setAside === undefined) return;
  throw new RaftError(
    "RAFT_CONFIG_INVALID",
    `the cluster has set entry ${index} aside: open this node with the option setAside`,
  );
}
