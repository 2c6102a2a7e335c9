import { assertInvariant } from "../../errors.ts";
import type { PersistOp } from "../../core/effects.ts";
import { bytesOf } from "../../core/run-list.ts";
import type { Scheduler } from "../../runtime.ts";
import type { LogStorage, LogWrite } from "../../storage/log-storage.ts";
import type { StagedSnapshot } from "../../storage/snapshot-store.ts";

/**
 * The durable mark is written after this much idle time, twice that at most. Under load each write confirms the one
 * before it.
 */
const SETTLE_AFTER_MS = 5;
/** Bytes of entries in one write. Bounds the time until the first of them is durable. */
const WRITE_BYTES_MAX = 4 << 20;

type Work =
  | { readonly type: "persist"; readonly op: PersistOp; readonly staged: StagedSnapshot | undefined }
  | { readonly type: "task"; readonly run: () => Promise<void> };

/**
 * The FIFO queue for disk writes, with group commit. Operations that arrive during a sync share the next one. Groups
 * grow with the load, without a timer or tuning.
 */
export class StorageQueue {
  readonly #log: LogStorage;
  readonly #turn: Pick<Scheduler, "endOfTurn">;
  readonly #timers: Pick<Scheduler, "after">;
  readonly #onPersisted: (opId: number) => void;
  readonly #onFailed: (error: unknown) => void;
  #waiting: Work[] = [];
  #running = false;
  #settling = false;
  /** A write has completed since the idle timer started. */
  #wroteSince = false;
  #failed = false;
  #idle: (() => void)[] = [];

  /**
   * @param onPersisted called with the last operation of each group, when it and all before it are durable
   * @param onFailed called once; nothing is written after it
   */
  constructor(
    log: LogStorage,
    turn: Pick<Scheduler, "endOfTurn">,
    timers: Pick<Scheduler, "after">,
    onPersisted: (opId: number) => void,
    onFailed: (error: unknown) => void,
  ) {
    this.#log = log;
    this.#turn = turn;
    this.#timers = timers;
    this.#onPersisted = onPersisted;
    this.#onFailed = onFailed;
  }

  /** @param staged the snapshot that the operation installs, if any */
  persist(op: PersistOp, staged: StagedSnapshot | undefined): void {
    this.#enqueue({ type: "persist", op, staged });
  }

  /** Queues a task that must not overlap with other operations. */
  task(run: () => Promise<void>): void {
    this.#enqueue({ type: "task", run });
  }

  /** Resolves when the queue is idle or has failed. */
  async drained(): Promise<void> {
    while (!this.#failed && (this.#running || this.#waiting.length > 0)) {
      await new Promise<void>((resolve) => {
        this.#idle.push(resolve);
      });
    }
  }

  #enqueue(work: Work): void {
    if (this.#failed) return;
    this.#waiting.push(work);
    if (this.#running) return;
    this.#running = true;
    // Deferred, so that all operations of this turn share one write.
    this.#turn.endOfTurn(() => void this.#run());
  }

  async #run(): Promise<void> {
    try {
      while (this.#waiting.length > 0 && !this.#failed) await this.#runGroup();
    } catch (error) {
      this.#failed = true;
      this.#waiting = [];
      this.#onFailed(error);
    }
    this.#running = false;
    this.#settleSoon();
    for (const resolve of this.#idle.splice(0)) resolve();
  }

  #settleSoon(): void {
    this.#wroteSince = this.#settling;
    if (this.#settling) return;
    this.#settling = true;
    this.#timers.after(SETTLE_AFTER_MS, () => {
      this.#settling = false;
      // A running write confirms the one before it, and calls this again when it ends.
      if (this.#running || this.#failed) return;
      if (this.#wroteSince) this.#settleSoon();
      else this.#log.settle();
    });
  }

  async #runGroup(): Promise<void> {
    const first = this.#waiting[0] as Work;
    if (first.type === "task") {
      this.#waiting.shift();
      await first.run();
      return;
    }
    const writes: LogWrite[] = [];
    let bytes = 0;
    let taken = 0;
    for (const work of this.#waiting) {
      if (work.type === "task" || bytes >= WRITE_BYTES_MAX) break;
      const installs = work.op.snapshot !== undefined;
      if (installs && taken > 0) break;
      taken += 1;
      writes.push(writeOf(work.op));
      bytes += bytesOf(work.op.entries);
    }
    const { op } = this.#waiting[taken - 1] as Extract<Work, { type: "persist" }>;
    if (first.op.snapshot !== undefined) await install(first.staged);
    this.#waiting.splice(0, taken);
    await this.#log.append(writes);
    this.#onPersisted(op.opId);
  }
}

/**
 * The snapshot is published before the log is reset. A crash in between leaves a snapshot that is ahead of the log,
 * which recovery resolves as the log's write would have.
 */
async function install(staged: StagedSnapshot | undefined): Promise<void> {
  assertInvariant(staged !== undefined, "an installation has no staged snapshot");
  const published = await staged.publish();
  assertInvariant(published, "a snapshot to install is older than the latest", { index: staged.meta.index });
}

function writeOf({ hardState, snapshot, truncateFrom, entries }: PersistOp): LogWrite {
  const reset = snapshot && { index: snapshot.index, term: snapshot.term };
  return { hardState, reset, truncateFrom, entries };
}
