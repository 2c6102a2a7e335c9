// A node's snapshots on NATS: it writes its own, shares them to cut the stream, and loads a shared one when it is behind.
import { setTimeout as sleep } from "node:timers/promises";
import type { BettingStateMachine } from "../../book/betting-state-machine.ts";
import { checkSnapshot, DataDamaged, type DataFolder } from "./data-folder.ts";
import { Replica } from "./replica.ts";
import { fetchSnapshot, OBJECTS_FROM_VERSION, sendSnapshot } from "./shared-snapshots.ts";
import type { BookStream } from "./stream.ts";
import { StreamUnusable } from "./stream-unusable.ts";

/** A snapshot is taken after this much of the stream, which takes some seconds to read. */
const SNAPSHOT_EVERY_BYTES = 64 << 20;
const FETCH_PAUSE_MS = 1_000;

export interface SnapshotHost {
  readonly machine: BettingStateMachine;
  readonly folder: DataFolder;
  readonly replica: () => Replica;
  /** Undefined until the servers are connected. */
  readonly stream: () => BookStream | undefined;
  readonly leads: () => boolean;
  /** Receives the replica that continues a shared snapshot. */
  readonly onLoaded: (replica: Replica) => void;
  readonly onWarning: (message: string) => void;
}

export class SnapshotKeeper {
  readonly #host: SnapshotHost;
  #index: number;
  #bytesSince = 0;
  /** The snapshot that is being written or loaded. There is one at a time. */
  #running: Promise<number> | undefined;

  constructor(host: SnapshotHost) {
    this.#host = host;
    // A replica starts from the snapshot's state.
    this.#index = host.replica().index;
  }

  /** The last entry of this node's snapshot. */
  get index(): number {
    return this.#index;
  }

  /** Counts an applied message, and takes a snapshot if one is due. */
  count(bytes: number): void {
    this.#bytesSince += bytes;
    if (this.#bytesSince < SNAPSHOT_EVERY_BYTES || this.#running !== undefined) return;
    // A failed snapshot only makes the next start slower. The next try comes after the same number of bytes.
    this.take(this.#host.leads()).catch((error: unknown) => {
      this.#host.onWarning(`no snapshot could be written: ${String(error)}`);
    });
  }

  /** @param shares whether the servers get it, and the stream is cut behind it */
  take(shares: boolean): Promise<number> {
    this.#running ??= this.#write(shares).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /** Loads the snapshot from the object store. @param next the first message that the stream still has */
  async loadShared(stream: BookStream, signal: AbortSignal, next = 1): Promise<void> {
    await this.settled();
    this.#running = this.#load(stream, signal, next);
    await this.#running.finally(() => (this.#running = undefined));
  }

  async settled(): Promise<void> {
    await this.#running?.catch(() => undefined);
  }

  async #write(shares: boolean): Promise<number> {
    const { machine, replica, folder } = this.#host;
    // Both are taken in one turn, so no message is applied in between.
    const snapshot = machine.snapshot();
    const state = replica().state();
    this.#bytesSince = 0;
    await folder.writeSnapshot(state, snapshot.encode(), snapshot.verify);
    this.#index = state.index;
    if (shares) await this.#cutStream();
    return state.index;
  }

  /** Gives the servers this node's snapshot, and deletes the messages before it. A failure only lets the stream grow. */
  async #cutStream(): Promise<void> {
    const { machine, folder, onWarning } = this.#host;
    const stream = this.#host.stream();
    if (stream?.canBeCut !== true || machine.logVersion < OBJECTS_FROM_VERSION) return;
    try {
      await stream.cutBefore(
        (await sendSnapshot(folder, stream.objects, stream.identity.history ?? "")) ?? 0,
      );
    } catch (error) {
      onWarning(`the stream is not cut behind the snapshot: ${String(error)}`);
    }
  }

  async #load({ objects, identity }: BookStream, signal: AbortSignal, next: number): Promise<number> {
    const { machine, folder, onLoaded, onWarning } = this.#host;
    for (let told = ""; ; await sleep(FETCH_PAUSE_MS, undefined, { signal })) {
      const why = await fetchSnapshot(folder, objects, identity.history ?? "").catch(String);
      if (why === undefined) break;
      if (why !== told)
        onWarning(`this node needs the snapshot on the NATS servers, and tries again: ${why}`);
      told = why;
    }
    const state = await folder.restore((chunks) => machine.restore(chunks));
    if (state === undefined || state.position + 1 < next)
      throw new StreamUnusable(
        `the stream continues at ${next}, and its snapshot ends at ${state?.position}: messages are missing`,
      );
    this.#index = state.index;
    onLoaded(new Replica(machine, state));
    return state.index;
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
