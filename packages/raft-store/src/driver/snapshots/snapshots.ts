import type { SnapshotMeta } from "../../core/entry.ts";
import { RaftError } from "../../errors.ts";
import type { Runtime } from "../../runtime.ts";
import type { SnapshotView } from "../../state-machine.ts";
import type { SnapshotStore, StagedSnapshot } from "../../storage/snapshot-store.ts";
import type { WireMessage } from "../../transport/message-codec.ts";
import type { SnapshotAck, SnapshotChunk } from "../../transport/snapshot-messages.ts";
import type { LogIndex, NodeId, Term } from "../../units.ts";
import { isDamage, isNoSpace } from "../disk/failures.ts";
import { checkSnapshot } from "./check-snapshot.ts";
import { type InboxRoom, SnapshotInbox } from "./snapshot-inbox.ts";
import { SnapshotSender } from "./snapshot-sender.ts";
import { Pacer } from "./pacer.ts";
import type { StorageQueue } from "../disk/storage-queue.ts";

/** Bytes of a snapshot encoded at once: some tenths of a millisecond of work. */
const PIECE_BYTES = 64 << 10;
/**
 * A busy node has long turns, and one piece in each would take it minutes for a gigabyte. So encoding continues for this
 * share of the time that other work has just taken, within both limits.
 */
const SLICE = { share: 1 / 4, msMax: 8, bytesMax: 1 << 20 };

export interface SnapshotsHandler {
  send(to: NodeId, message: WireMessage): void;
  /** A leader's snapshot is staged. One of `install`, `adopted` and `refused` must follow. */
  received(from: NodeId, term: Term, staged: StagedSnapshot): void;
  sent(to: NodeId, index: LogIndex, ok: boolean): void;
  /** This node's own snapshot is durable and the latest. */
  taken(meta: SnapshotMeta): void;
  /** A local snapshot ran out of space after `bytes`. The partial file is removed. */
  outOfSpace(bytes: number): void;
  /** The machine threw while it made the snapshot. The partial file is removed. */
  machineFailed(error: RaftError): void;
  /** The latest snapshot is damaged and should be replaced. */
  damaged(error: Error): void;
  /** The installation of this snapshot is durable. */
  installed(meta: SnapshotMeta): void;
  warn(message: string): void;
  failed(error: unknown): void;
}

class OutOfSpaceError extends Error {}

/** Writes this node's snapshots, sends the latest to followers, and receives the leader's. */
export class Snapshots {
  readonly #store: SnapshotStore;
  readonly #storage: StorageQueue;
  readonly #runtime: Runtime;
  readonly #handler: SnapshotsHandler;
  readonly #bytesPerSecond: number;
  readonly #inbox: SnapshotInbox;
  readonly #pacer: Pacer;
  readonly #senders = new Map<NodeId, SnapshotSender>();
  /** The total log bytes at the start of each transfer. */
  readonly #logBytesBefore = new Map<NodeId, number>();
  /** Queued installations, by operation id. */
  readonly #installing = new Map<number, SnapshotMeta>();
  #streams = 0;
  #checking = false;
  /** The index of the snapshot that was verified last. */
  #verifiedIndex: LogIndex | undefined;
  #taking: Promise<void> | undefined;
  #aborting = false;
  /** Bytes written of this node's current or last snapshot. */
  #written = 0;
  #stopped = false;

  /** @param bytesPerSecond the rate limit for all transfers together, and separately for local snapshots */
  constructor(
    store: SnapshotStore,
    storage: StorageQueue,
    runtime: Runtime,
    bytesPerSecond: number,
    roomForReceived: InboxRoom,
    handler: SnapshotsHandler,
  ) {
    this.#store = store;
    this.#storage = storage;
    this.#runtime = runtime;
    this.#handler = handler;
    this.#bytesPerSecond = bytesPerSecond;
    this.#pacer = new Pacer(bytesPerSecond);
    this.#inbox = new SnapshotInbox(store, roomForReceived, {
      send: (to, ack) => handler.send(to, ack),
      received: (from, term, staged) => handler.received(from, term, staged),
      warn: (message) => handler.warn(message),
      failed: (error) => handler.failed(error),
    });
  }

  /** The log after this index must be kept until the running transfers end. */
  get neededFrom(): number {
    return Math.min(...[...this.#senders.values()].map((sender) => sender.index ?? 0));
  }

  /** Whether a local snapshot is being written. */
  get taking(): boolean {
    return this.#taking !== undefined;
  }

  /** @param bytesMax the snapshot is aborted if it grows beyond this */
  take(meta: SnapshotMeta, machine: () => SnapshotView, bytesMax = Number.POSITIVE_INFINITY): void {
    this.#aborting = false;
    this.#written = 0;
    let view: SnapshotView;
    try {
      view = machine();
    } catch (error) {
      this.#handler.machineFailed(machineFailed(error));
      return;
    }
    this.#taking = this.#take(meta, view, bytesMax);
  }

  /** Aborts the local snapshot in progress, to leave the remaining disk space to the log. */
  abortForSpace(): void {
    this.#aborting = true;
  }

  /** @param logBytes the total log bytes so far */
  sendTo(to: NodeId, term: Term, logBytes: number): void {
    if (this.#senders.has(to)) return;
    this.#logBytesBefore.set(to, logBytes);
    const context = { runtime: this.#runtime, pacer: this.#pacer, nextStream: () => ++this.#streams };
    const sender = new SnapshotSender(to, term, context, {
      send: (peer, chunk) => this.#handler.send(peer, chunk),
      refused: () => void this.#checkLatest(),
      ended: (peer, index, ok) => {
        this.#senders.delete(peer);
        this.#handler.sent(peer, index, ok);
      },
      failed: (error) => this.#handler.failed(error),
    });
    this.#senders.set(to, sender);
    void sender.start(this.#store);
  }

  /**
   * Cancels transfers that are slower than the log grows. Such a follower cannot catch up, and the log would be
   * retained for it meanwhile. It receives a later snapshot instead.
   *
   * @param logBytes the total log bytes so far
   * @param bytesMin log growth that is always tolerated, however small the snapshot
   */
  cancelSlowTransfers(logBytes: number, bytesMin: number): void {
    for (const [to, sender] of this.#senders) {
      const grownBytes = logBytes - (this.#logBytesBefore.get(to) ?? 0);
      if (grownBytes <= Math.max(sender.bytes, bytesMin)) continue;
      this.#handler.warn(`the log grows faster than ${to} takes a snapshot: it is sent a later one`);
      sender.cancel();
    }
  }

  onChunk(from: NodeId, chunk: SnapshotChunk): void {
    void this.#inbox.take(from, chunk);
  }

  onAck(from: NodeId, ack: SnapshotAck): void {
    this.#senders.get(from)?.take(ack);
  }

  /** The received snapshot is published, and the log was left as it is. */
  adopted(): void {
    this.#inbox.settle(true);
  }

  /** The received snapshot is of no use. */
  refused(): void {
    this.#inbox.settle(false);
  }

  /** Records that operation `opId` installs the received snapshot. Returns the snapshot to publish. */
  install(opId: number, meta: SnapshotMeta): StagedSnapshot | undefined {
    this.#installing.set(opId, meta);
    return this.#inbox.staged;
  }

  persisted(opId: number): void {
    for (const [installation, meta] of this.#installing) {
      if (installation > opId) return;
      this.#installing.delete(installation);
      this.#inbox.settle(true);
      this.#handler.installed(meta);
    }
  }

  /** This node has applied the log up to `index`. */
  reached(index: LogIndex): void {
    this.#inbox.reached(index);
  }

  /** Stops all transfers when this node loses leadership. */
  cancelSending(): void {
    for (const sender of this.#senders.values()) sender.cancel();
  }

  /** Resolves when no file is in use any more. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.cancelSending();
    await this.#taking;
    await this.#inbox.stop();
  }

  /**
   * Verifies the latest snapshot after a follower refused it, to distinguish local corruption from damage in transit.
   */
  async #checkLatest(): Promise<void> {
    if (this.#checking) return;
    this.#checking = true;
    try {
      const source = await this.#store.openSource();
      const pause = (bytes: number): Promise<void> =>
        this.#pause(this.#pacer.reserve(this.#runtime.clock.monotonicMs(), bytes));
      if (source !== undefined && source.meta.index !== this.#verifiedIndex) {
        await checkSnapshot(source, pause);
        this.#verifiedIndex = source.meta.index;
      } else await source?.close();
    } catch (error) {
      if (this.#stopped) return;
      if (isDamage(error)) this.#handler.damaged(error);
      else this.#handler.failed(error);
    } finally {
      this.#checking = false;
    }
  }

  async #take(meta: SnapshotMeta, view: SnapshotView, bytesMax: number): Promise<void> {
    try {
      const staged = await this.#store.stage(meta, this.#paced(stateOf(view), bytesMax));
      await this.#readBack(view, staged);
      // In the queue, so that it cannot overlap with the publishing of a received one.
      this.#storage.task(() => this.#publish(staged));
    } catch (error) {
      this.#taking = undefined;
      if (this.#stopped) return;
      if (error instanceof OutOfSpaceError || isNoSpace(error)) this.#handler.outOfSpace(this.#written);
      else if (error instanceof RaftError && error.code === "RAFT_MACHINE_FAILED")
        this.#handler.machineFailed(error);
      else this.#handler.failed(error);
    }
  }

  /** Publishing deletes the snapshot before and the log behind it, so the new one must be known to be readable. */
  async #readBack(view: SnapshotView, staged: StagedSnapshot): Promise<void> {
    if (view.verify === undefined || staged.read === undefined) return;
    try {
      await view.verify(this.#untilStopped(staged.read()));
    } catch (cause) {
      await staged.discard();
      throw machineFailed(new Error(`it cannot be read back: ${messageOf(cause)}`, { cause }));
    }
  }

  async *#untilStopped(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    for await (const chunk of chunks) {
      if (this.#stopped) throw new Error("the node stops");
      yield chunk;
    }
  }

  async #publish(staged: StagedSnapshot): Promise<void> {
    const published = await staged.publish();
    this.#taking = undefined;
    if (published && !this.#stopped) this.#handler.taken(staged.meta);
  }

  /** Limits the encoding rate. A command needs several event-loop turns, so each turn must stay short. */
  async *#paced(chunks: AsyncIterable<Uint8Array>, bytesMax: number): AsyncIterable<Uint8Array> {
    const pacer = new Pacer(this.#bytesPerSecond);
    const { clock, scheduler } = this.#runtime;
    let [bytes, sliceEndMs] = [0, 0];
    for await (const chunk of chunks) {
      if (this.#stopped) throw new Error("the node stops");
      this.#written += chunk.length;
      if (this.#aborting || this.#written > bytesMax) throw new OutOfSpaceError();
      yield chunk;
      bytes += chunk.length;
      if (bytes < PIECE_BYTES) continue;
      const pausedMs = clock.monotonicMs();
      if (pausedMs < sliceEndMs && bytes < SLICE.bytesMax) continue;
      const waitMs = pacer.reserve(pausedMs, bytes);
      await (waitMs > 0
        ? this.#pause(waitMs)
        : new Promise<void>((resolve) => {
            scheduler.endOfTurn(resolve);
          }));
      const resumedMs = clock.monotonicMs();
      sliceEndMs = resumedMs + Math.min(SLICE.msMax, SLICE.share * (resumedMs - pausedMs - waitMs));
      bytes = 0;
    }
  }

  async #pause(milliseconds: number): Promise<void> {
    if (milliseconds <= 0) return;
    await new Promise<void>((resolve) => {
      this.#runtime.scheduler.after(milliseconds, resolve);
    });
  }
}

/** Wraps the machine's errors, so that they are not mistaken for disk failures. */
async function* stateOf(view: SnapshotView): AsyncIterable<Uint8Array> {
  try {
    yield* view.encode();
  } catch (error) {
    throw machineFailed(error);
  }
}

function machineFailed(cause: unknown): RaftError {
  return new RaftError("RAFT_MACHINE_FAILED", `the machine failed to make a snapshot: ${messageOf(cause)}`, {
    cause,
  });
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
