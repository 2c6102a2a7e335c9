import type { Input } from "../../core/effects.ts";
import type { SnapshotMeta } from "../../core/entry.ts";
import { FIRST_MACHINE_VERSION } from "../../core/machine-version-codec.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { assertInvariant, RaftError } from "../../errors.ts";
import type { RaftNodeOptions } from "../../raft-node-options.ts";
import type { SnapshotView } from "../../state-machine.ts";
import type { StagedSnapshot } from "../../storage/snapshot-store.ts";
import type { WireMessage } from "../../transport/message-codec.ts";
import { logIndex, type LogIndex, type NodeId } from "../../units.ts";
import type { Position, Replica } from "../commands/replica.ts";
import { SpaceWatch } from "../disk/space-watch.ts";
import type { StorageQueue } from "../disk/storage-queue.ts";
import type { Listeners } from "../listeners.ts";
import { LogRetention } from "./log-retention.ts";
import { SnapshotRequests } from "./snapshot-requests.ts";
import { SnapshotSpace } from "./snapshot-space.ts";
import { Snapshots } from "./snapshots.ts";

/** The other parts of the node. */
export interface CompactionHost {
  readonly core: RaftCore;
  readonly replica: Replica;
  readonly storage: StorageQueue;
  readonly listeners: Listeners;
  readonly step: (input: Input) => void;
  readonly send: (to: NodeId, message: WireMessage) => void;
  /** Offers a received snapshot to a stranded node. Unless that takes it, the core decides. */
  readonly offer: (staged: StagedSnapshot) => boolean;
  readonly failed: (error: unknown) => void;
}

/** Log compaction (§7): decides whether a snapshot is taken, and how far the log is compacted after it. */
export class Compaction {
  readonly snapshots: Snapshots;
  readonly space: SpaceWatch;
  readonly requests = new SnapshotRequests();
  readonly #options: RaftNodeOptions;
  readonly #host: CompactionHost;
  readonly #room: SnapshotSpace;
  readonly #retention = new LogRetention();
  #lowSpace = false;

  constructor(options: RaftNodeOptions, host: CompactionHost) {
    const { fileSystem, directory, data, tuning, runtime } = options;
    const { replica, storage, step, send, failed } = host;
    const { warn } = host.listeners;
    this.#options = options;
    this.#host = host;
    this.space = new SpaceWatch(fileSystem, directory, tuning.lowSpaceBytes, runtime, {
      space: (low, freeBytes) => this.#onSpace(low, freeBytes),
      failed,
    });
    const roomFor = (what: string): SnapshotSpace =>
      new SnapshotSpace(this.space, runtime.clock, () =>
        warn(`the disk has no room for ${what} until you make room`),
      );
    this.#room = roomFor("a snapshot: the log grows");
    const roomForReceived = roomFor("the leader's snapshot: this node stays behind");
    const rate = tuning.snapshotBytesPerSecond;
    this.snapshots = new Snapshots(data.snapshots, storage, runtime, rate, roomForReceived, {
      send,
      received: (from, term, staged) => {
        if (!host.offer(staged)) step({ type: "snapshotReceived", from, term, snapshot: staged.meta });
      },
      sent: (to, index, ok) => step({ type: "snapshotSent", to, index, ok }),
      taken: (meta) => this.#onTaken(meta),
      outOfSpace: (bytes) => {
        this.#room.ranOut(bytes);
        this.#abort(noRoomError());
      },
      machineFailed: (error) => {
        this.#room.backOff();
        this.#abort(error);
        warn(`${error.message}. The log grows until a snapshot succeeds`);
      },
      damaged: (error) => {
        warn(`the latest snapshot cannot be sent: ${error.message}`);
        replica.snapshotNow();
      },
      installed: (meta) => replica.restorable(meta),
      warn,
      failed,
    });
  }

  /** Takes a snapshot that includes all entries applied so far. Resolves with its index once it is durable. */
  async request(): Promise<LogIndex> {
    const { core, replica } = this.#host;
    const { snapshotIndex } = core.status();
    if (replica.appliedIndex <= snapshotIndex) return snapshotIndex;
    const taken = this.requests.add(replica.appliedIndex);
    replica.snapshotNow();
    return taken;
  }

  /** Takes a snapshot even if the latest has the same index, because that one is damaged. */
  replace(): Promise<LogIndex> {
    const taken = this.requests.add(this.#host.replica.appliedIndex);
    this.#host.replica.snapshotNow();
    return taken;
  }

  /**
   * Treats a received snapshot as if this node had taken it, and queues the machine's restore. Unlike an installation (§7),
   * this keeps the later entries, which the node has acknowledged. The snapshot's last entry must be committed here.
   */
  async adopt(staged: StagedSnapshot): Promise<void> {
    const { replica, storage, step } = this.#host;
    const { meta: snapshot } = staged;
    const adopted = new Promise<void>((resolve) => {
      storage.task(async () => {
        assertInvariant(await staged.publish(), "a snapshot to adopt is older than the latest");
        step({ type: "snapshotTaken", snapshot, compactThrough: snapshot.index });
        this.snapshots.adopted();
        this.#compactLog(snapshot.index);
        replica.restore(snapshot);
        replica.restorable(snapshot);
        resolve();
      });
    });
    // A queue that has failed runs no more tasks.
    await Promise.race([adopted, storage.drained()]);
  }

  /** The machine has applied the log up to `index`. */
  reached(index: LogIndex): void {
    this.snapshots.reached(index);
    if (this.requests.any || this.#host.core.needsSnapshot) this.#host.replica.snapshotNow();
  }

  /** Begins a snapshot of the machine as it is now, if that is possible. */
  begin({ index, term, at }: Position, view: () => SnapshotView): void {
    if (this.snapshots.taking) return;
    const { core, replica } = this.#host;
    const { configuration, index: configurationIndex } = core.configurationAt(index);
    // A snapshot must name the members, and a joiner may not have read them yet.
    if (configuration.members.length === 0) return;
    const refusal = this.#refusal();
    if (refusal !== undefined) {
      this.requests.refuse(refusal);
      return;
    }
    replica.snapshotStarted();
    const { machineVersion } = replica;
    const first = { index, term, at, configuration, configurationIndex };
    const meta = machineVersion === FIRST_MACHINE_VERSION ? first : { ...first, machineVersion };
    this.snapshots.take(meta, () => this.#timed(view), this.space.snapshotBytesMax);
  }

  /** No heartbeat is sent or answered while the machine makes its view. */
  #timed(view: () => SnapshotView): SnapshotView {
    const { runtime, tuning } = this.#options;
    const startMs = runtime.clock.monotonicMs();
    const made = view();
    const blockedMs = Math.ceil(runtime.clock.monotonicMs() - startMs);
    if (blockedMs > tuning.electionTimeoutMs)
      this.#host.listeners.warn(
        `the machine's snapshot blocked this node for ${blockedMs} ms, longer than the election timeout of ` +
          `${tuning.electionTimeoutMs} ms, which can cause an election: raise electionTimeoutMs, or write a snapshot that encodes in chunks`,
      );
    return made;
  }

  #refusal(): RaftError | undefined {
    const { core, replica } = this.#host;
    // The core takes a snapshot as proof that commands have begun.
    if (!core.hasBegun)
      return new RaftError("RAFT_CONFIG_IN_PROGRESS", "the new cluster still waits for its first members");
    if (this.#room.has(replica.snapshotBytes, this.requests.any)) return undefined;
    // The snapshot stays due, so it begins after the next entry if room has returned.
    void this.#room.recheck(replica.snapshotBytes);
    return noRoomError();
  }

  #abort(error: RaftError): void {
    this.#host.replica.snapshotAborted();
    this.requests.refuse(error);
  }

  #onTaken(meta: SnapshotMeta): void {
    const { core, replica, listeners, step } = this.#host;
    this.#room.succeeded();
    this.snapshots.cancelSlowTransfers(replica.appliedBytes, 2 * this.#options.tuning.snapshotAfterBytes);
    const { neededFrom } = this.snapshots;
    const compactThrough = logIndex(Math.min(meta.index, replica.compactThrough));
    // Entries that followers still need stay on the disk only. If room is short, followers receive a snapshot instead.
    const fetched = this.#lowSpace ? compactThrough : core.slowestFollowerIndex;
    const through = this.#retention.through(logIndex(Math.min(compactThrough, neededFrom)), fetched);
    const readableAfter = logIndex(Math.min(through, neededFrom));
    step({ type: "snapshotTaken", snapshot: meta, compactThrough, readableAfter });
    listeners.emit({ type: "snapshot-taken", index: meta.index });
    this.requests.taken(meta.index);
    if (this.requests.any) replica.snapshotNow();
    this.#compactLog(readableAfter);
  }

  #compactLog(through: LogIndex): void {
    this.#options.data.log.compact(through).catch(this.#host.failed);
    this.#host.storage.task(async () => this.#options.data.log.restate?.(false));
  }

  #onSpace(low: boolean, freeBytes: number): void {
    const { replica, listeners, step } = this.#host;
    if (low !== this.#lowSpace) {
      const what = low ? "commands are refused from now on" : "commands are taken again";
      listeners.warn(`${freeBytes} bytes are free on the disk: ${what}`);
    }
    this.#lowSpace = low;
    if (this.space.snapshotBytesMax < 0) this.snapshots.abortForSpace();
    // The log has stopped growing, so no snapshot would become due and shorten it.
    else if (low && replica.bytesSinceSnapshot > this.#options.tuning.lowSpaceBytes / 4)
      replica.snapshotNow();
    step({ type: "space", low });
  }
}

function noRoomError(): RaftError {
  return new RaftError("RAFT_LOW_SPACE", "the disk has no room for a snapshot next to the latest one");
}
