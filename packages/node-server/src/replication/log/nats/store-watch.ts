// The cut stream is worth nothing without the snapshot in the object store. Every node checks that it is there. The leader
// also reads it, replaces it if it is lost, repeats a cut that failed, and deletes abandoned uploads.
import type { Job } from "@quorumbook/server-kit";
import { isSound, markBucket, storedSnapshots } from "./shared-snapshots.ts";
import type { SnapshotHost, SnapshotKeeper } from "./snapshot-keeper.ts";
import type { BookStream } from "./stream.ts";

const TICK_MS = 500;
const CHECK_MS = 60_000;
/** A missing snapshot is looked for this often. The pause after a failure begins here, and doubles. */
const RETRY_MS = 5_000;
/** An upload that fails for lack of room takes the last room from bets meanwhile, so it is repeated rarely. */
const RETRY_MS_MAX = 10 * 60_000;
const READ_MS = 3_600_000;
const SWEEP_MS = 10 * 60_000;
/** A node that has asked for a snapshot gets so many times the duration of its upload to download it. */
const REST_FACTOR = 10;

export interface WatchHost extends SnapshotHost {
  readonly isReady: () => boolean;
  /** Whether a server lacks messages that no purge has removed. */
  readonly hasLoss: () => boolean;
  /** Whether another node has found no usable snapshot in the object store. */
  readonly isAsked: () => boolean;
}

export class StoreWatch {
  readonly #host: WatchHost;
  readonly #keeper: SnapshotKeeper;
  /** All times are monotonic milliseconds. */
  readonly #dueAt = { check: 0, read: 0, sweep: 0, answer: 0 };
  /** The stored snapshot as last seen. Remembering it saves listing a bucket of many thousand files. */
  #name: string | undefined;
  /** The stream began with this message then. */
  #first = 0;
  #isMissing = false;
  #isDamaged = false;

  constructor(host: WatchHost, keeper: SnapshotKeeper) {
    this.#host = host;
    this.#keeper = keeper;
  }

  /** Whether a node with an empty folder could not start. */
  get lacksSnapshot(): boolean {
    return this.#isMissing;
  }

  /** @param stream returns undefined until the node is connected */
  newJob(stream: () => BookStream | undefined): Job {
    return {
      name: "nats-snapshot",
      purpose: "keep the snapshot on the NATS servers",
      subject: "members",
      everyMs: TICK_MS,
      isLong: true,
      retryMs: RETRY_MS,
      retryMsMax: RETRY_MS_MAX,
      isDue: this.#host.isReady,
      run: async () => {
        const open = stream();
        if (open !== undefined) await this.#work(open, performance.now());
      },
    };
  }

  async #work(stream: BookStream, now: number): Promise<void> {
    const { machine, leads, isAsked, hasLoss, onWarning } = this.#host;
    const usesStore = stream.isRestored || stream.canBeCut;
    // The stream and older snapshots may still have the rows that `forget` has deleted.
    const mustForget = this.#keeper.forgotten < machine.book.archive.forgotten;
    const isWanted = usesStore && leads() && now >= this.#dueAt.answer && (isAsked() || hasLoss());
    // A server that has lost its oldest file looks like a purge, except that no snapshot covers it.
    const isPurged = usesStore && stream.first > Math.max(1, this.#first);
    const mustSweep = leads() && now >= this.#dueAt.sweep;
    if (!mustForget && !isWanted && !isPurged && !mustSweep && now < this.#dueAt.check) return;
    if (mustForget) await this.#keeper.take(false);
    if (usesStore) {
      const { first } = await stream.extent();
      if (isWanted && hasLoss())
        onWarning("a NATS server has lost messages, so this node replaces them with a snapshot");
      this.#keeper.noteCut(first);
      const wasMissing = this.#isMissing;
      this.#isMissing = (first > 1 || stream.isRestored) && !(await this.#findSnapshot(stream, first, now));
      if (this.#isMissing && !wasMissing)
        onWarning("the snapshot on the NATS servers is missing or damaged. The leader replaces it");
      if (leads()) await this.#repair(stream, this.#isMissing || isWanted, first);
    }
    if (mustSweep) {
      await markBucket(stream.objects, stream.identity.history ?? "");
      await stream.objects.sweep(stream.now());
      this.#dueAt.sweep = now + SWEEP_MS;
    }
    this.#dueAt.check = now + (this.#isMissing ? RETRY_MS : CHECK_MS);
  }

  async #repair(stream: BookStream, needsNew: boolean, first: number): Promise<void> {
    const began = performance.now();
    if (needsNew) await this.#keeper.take(false);
    const isCutDue = this.#keeper.position > first && stream.canBeCut;
    if (!needsNew && !isCutDue) return;
    await this.#keeper.share(stream);
    this.#isMissing = this.#isDamaged = false;
    if (needsNew) this.#dueAt.answer = began + RETRY_MS + REST_FACTOR * (performance.now() - began);
  }

  /** Whether the object store has a snapshot from which the stream continues. */
  async #findSnapshot({ objects, identity }: BookStream, first: number, now: number): Promise<boolean> {
    const known = this.#name;
    if (first !== this.#first || known === undefined || !(await objects.has(known)))
      [this.#name] = await storedSnapshots(objects, identity.history ?? "", first);
    this.#first = first;
    if (this.#name === undefined) return false;
    if (this.#name !== known) this.#isDamaged = false;
    if (this.#host.leads() && now >= this.#dueAt.read) {
      this.#isDamaged = !(await isSound(objects, this.#name));
      this.#dueAt.read = now + READ_MS;
    }
    return !this.#isDamaged;
  }
}
