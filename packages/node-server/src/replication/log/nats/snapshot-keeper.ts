// A node's snapshots on NATS: it writes its own, shares them to cut the stream, and loads a shared one when it is behind.
import { setTimeout as sleep } from "node:timers/promises";
import { comparePosition, historyOf, positionIn } from "@quorumbook/betting-core/internal";
import type { BettingStateMachine } from "../../book/betting-state-machine.ts";
import { checkSnapshot, DataDamaged, type DataFolder } from "./data-folder.ts";
import { LogError } from "../replicated-log.ts";
import type { StreamVerdicts } from "./halt-watch.ts";
import type { HighWaterMark } from "./high-water-mark.ts";
import { Replica, type ReplicaState } from "./replica.ts";
import { fetchSnapshot, sendSnapshot } from "./shared-snapshots.ts";
import type { BookStream } from "./stream.ts";
import { StreamReverted } from "./stream-unusable.ts";

/** A snapshot is taken after this much of the stream, which takes some seconds to read. */
const SNAPSHOT_EVERY_BYTES = 64 << 20;
const FETCH_PAUSE_MS = 1_000;

export interface SnapshotHost {
  readonly machine: BettingStateMachine;
  readonly folder: DataFolder;
  readonly mark: HighWaterMark;
  readonly replica: () => Replica;
  /** Undefined until the servers are connected. */
  readonly stream: () => BookStream | undefined;
  readonly leads: () => boolean;
  readonly verdicts: StreamVerdicts;
  /** False while the book is rebuilt, and between an entry that is set aside and its verdict. */
  readonly maySnapshot: () => boolean;
  /** Rejects unless the stream continues this node's book. */
  readonly confirmHistory: (stream: BookStream) => Promise<void>;
  /** Receives the replica that continues a shared snapshot. */
  readonly onLoaded: (replica: Replica) => void;
  readonly onWarning: (message: string) => void;
}

export class SnapshotKeeper {
  readonly #host: SnapshotHost;
  /** This describes the node's snapshot. */
  #own: { readonly index: number; readonly position: number; readonly forgotten: number };
  #cutFails = false;
  #isStranded = false;
  #lastWarning = "";
  #bytesSince = 0;
  /** The snapshot that is being written or loaded. There is one at a time. */
  #running: Promise<number> | undefined;
  #sharing: Promise<number> | undefined;
  #isLoading = false;

  constructor(host: SnapshotHost) {
    this.#host = host;
    // A replica starts from the snapshot's state.
    this.#own = this.#describe(host.replica());
  }

  /** The last entry of this node's snapshot. */
  get index(): number {
    return this.#own.index;
  }

  /** The last message of the stream in this node's snapshot. */
  get position(): number {
    return this.#own.position;
  }

  /** How many segments of the archive were forgotten before this node's snapshot. */
  get forgotten(): number {
    return this.#own.forgotten;
  }

  /** Whether this node's last try to share its snapshot and cut the stream has failed. */
  get cutFails(): boolean {
    return this.#cutFails;
  }

  /** Whether this node waits for a snapshot, and has found no usable one in the object store. */
  get isStranded(): boolean {
    return this.#isStranded;
  }

  /** Whether the machine may have a received book that the replica does not describe yet. */
  get isLoading(): boolean {
    return this.#isLoading;
  }

  /** Counts an applied message, and takes a snapshot if one is due. */
  count(bytes: number): void {
    this.#isStranded = false;
    this.#bytesSince += bytes;
    if (this.#bytesSince < SNAPSHOT_EVERY_BYTES || this.#running !== undefined || !this.#host.maySnapshot())
      return;
    // A failed snapshot only makes the next start slower. The next try comes after the same number of bytes.
    this.take(this.#host.leads()).catch((error: unknown) => {
      this.#host.onWarning(`no snapshot could be written: ${String(error)}`);
    });
  }

  /** @param shares whether the servers get it, and the stream is cut behind it */
  take(shares: boolean): Promise<number> {
    if (!shares) return this.#running ?? this.#runNext(() => this.#write(false));
    // The caller relies on the upload, so it cannot join a snapshot that stays local.
    this.#sharing ??= this.#runNext(() => this.#write(true)).finally(() => {
      this.#sharing = undefined;
    });
    return this.#sharing;
  }

  /** Gives the servers this node's snapshot, and deletes the messages before it. */
  async share(stream: BookStream): Promise<void> {
    await this.#runNext(() => this.#share(stream));
  }

  /** Notes where the stream begins. Another node may have made the cut that failed here. */
  noteCut(first: number): void {
    if (first >= this.#own.position) this.#cutFails = false;
  }

  /**
   * Tries to load a snapshot from the object store, and pauses if that fails.
   *
   * @param next the first message that the server has after this node's position
   * @throws StreamReverted if the snapshot lacks entries of this node's book
   */
  async loadShared(stream: BookStream, signal: AbortSignal, next = 1): Promise<boolean> {
    const before = this.#host.replica();
    await this.#runNext(() => this.#load(stream, next));
    if (this.#host.replica() !== before) return true;
    await sleep(FETCH_PAUSE_MS, undefined, { signal });
    return false;
  }

  /** Loads this node's own snapshot again, into a machine that was reset. */
  async loadOwn(): Promise<void> {
    await this.#runNext(() => this.#restore());
  }

  async #runNext(work: () => Promise<number>): Promise<number> {
    while (this.#running !== undefined) await this.settled();
    this.#running = work().finally(() => {
      this.#running = undefined;
    });
    return await this.#running;
  }

  async settled(): Promise<void> {
    await this.#running?.catch(() => undefined);
  }

  async #write(shares: boolean): Promise<number> {
    const { machine, replica, folder, onWarning } = this.#host;
    if (!this.#host.maySnapshot()) throw new LogError("overloaded", "a failed entry is being quarantined");
    // Both are taken in one turn, so no message is applied in between.
    const snapshot = machine.snapshot();
    const state = replica().state();
    const own = this.#describe(state);
    this.#bytesSince = 0;
    await folder.writeSnapshot(state, snapshot.encode(), snapshot.verify);
    this.#own = own;
    const stream = this.#host.stream();
    // A failure only lets the stream grow, and the leader tries again later.
    if (shares && stream !== undefined && stream.canBeCut)
      await this.#share(stream).catch((error: unknown) =>
        onWarning(`the stream is not cut behind the snapshot: ${String(error)}`),
      );
    return state.index;
  }

  async #share(stream: BookStream): Promise<number> {
    try {
      await this.#host.confirmHistory(stream);
      const position = await sendSnapshot(this.#host.folder, stream.objects, stream.identity.history ?? "");
      if (stream.canBeCut) await stream.cutBefore(position ?? 0);
      this.#cutFails = false;
      return this.#own.index;
    } catch (error) {
      this.#cutFails = true;
      throw error;
    }
  }

  async #load({ objects, identity }: BookStream, next: number): Promise<number> {
    const { folder, machine, mark, replica, onWarning } = this.#host;
    const known = [positionIn(historyOf(machine.book))];
    // A later mark is compared with its message instead.
    if (mark.stored !== undefined && mark.stored.seq < next) known.push(mark.stored);
    try {
      await fetchSnapshot(folder, objects, identity.history ?? "", next);
    } catch (error) {
      // Another snapshot would not help against a fault of this node's disk.
      this.#isStranded = !("syscall" in (error as Error));
      const gap =
        next > 1 ? `messages ${replica().position + 1} to ${next - 1} of the stream are missing, so ` : "";
      const advice = this.#isStranded ? ". A running node that has the book replaces it" : "";
      const warning = `${gap}this node needs the snapshot on the NATS servers, and tries again: ${(error as Error).message}${advice}`;
      if (warning !== this.#lastWarning) onWarning(warning);
      this.#lastWarning = warning;
      return this.#own.index;
    }
    this.#isStranded = false;
    if (replica().index > this.#own.index && this.#host.maySnapshot()) await this.#write(false);
    this.#isLoading = true;
    const state = await folder.adoptReceived(async (chunks) => {
      await machine.restore(chunks);
      const history = historyOf(machine.book);
      const lost = known.findLast((each) =>
        ["ahead", "diverged"].includes(comparePosition(history, each).is),
      );
      if (lost === undefined) return;
      machine.reset();
      throw new StreamReverted(`its snapshot lacks entry ${lost.index}, which this node has applied`);
    });
    this.#isLoading = false;
    return this.#continueFrom(state);
  }

  async #restore(): Promise<number> {
    const { machine, folder } = this.#host;
    return this.#continueFrom(await folder.restore((chunks) => machine.restore(chunks)));
  }

  #continueFrom(state: ReplicaState | undefined): number {
    const { machine, verdicts, onLoaded } = this.#host;
    const replica = new Replica(machine, state, verdicts);
    this.#own = this.#describe(replica);
    this.#bytesSince = 0;
    onLoaded(replica);
    return replica.index;
  }

  #describe({ index, position }: Pick<Replica, "index" | "position">) {
    return { index, position, forgotten: this.#host.machine.book.archive.forgotten };
  }
}

/** The snapshot is only a copy of what the servers have, so a node can start without it. */
export async function removeIfDamaged(
  folder: DataFolder,
  onWarning: (message: string) => void,
): Promise<void> {
  const snapshot = await folder.openSnapshot();
  if (snapshot === undefined) return;
  try {
    await checkSnapshot(snapshot.bytes(), "this node's snapshot");
  } catch (error) {
    if (!(error instanceof DataDamaged)) throw error;
    onWarning("this node's snapshot is damaged, so it gets the book from the NATS servers");
    await folder.removeSnapshot();
  } finally {
    await snapshot.close();
  }
}
