import type { Entry, EntryList, SnapshotMeta } from "../../core/entry.ts";
import { entriesOf } from "../../core/run-list.ts";
import type { Clock } from "../../runtime.ts";
import type { TurnEnd } from "../turn-end.ts";

/** How many entries are passed to the machine's `expect` at once. */
const ENTRIES_EXPECTED = 64;
/** The time budget for applying in one event-loop turn. */
const TURN_MS = 4;
/**
 * A backlog gets as much time as other work has taken since its last slice, up to this. With a fixed budget, a flood of
 * new requests would leave almost no time to finish those that are committed.
 */
const BACKLOG_TURN_MS_MAX = 32;
/**
 * The maximum number of entries between two clock checks, since one entry may cost a hundred times more than the last.
 * With `applyRun` this is also the batch size, and larger batches are worth an occasional late turn.
 */
const CHECK_INTERVAL_MAX = { entries: 16, lists: 64 } as const;
/** The maximum number of entries in one slice. */
const SLICE_ENTRIES_MAX = 4096;
/** Less time than this is carried over to the next turn, because resetting it would cost more. */
const SPENT_MS_MIN = 0.5;

type Work =
  | {
      readonly type: "entries";
      readonly entries: EntryList;
      /** The offset of the next entry to apply. */
      next: number;
      /** The entries read last, which end at offset `readTo`. */
      read: EntryList;
      readTo: number;
    }
  | { readonly type: "restore"; readonly meta: SnapshotMeta; ready: boolean };

/**
 * A leader applies at once, so that its callers' next commands are sent together with the commit index. A follower
 * applies at the end of the turn, after starting its sends and writes. Its disk then syncs the new entries, which the
 * leader is waiting for, while it applies.
 */
export type ApplyWhen = "at-once" | "last";

export interface ApplyQueueHandler {
  /** Announces the entries that will be applied next, unless the queue stops. Not called with `applyRun`. */
  expect(entries: readonly Entry[]): void;
  /** Applies one or more entries, in order. */
  apply(entries: EntryList): void;
  restore(meta: SnapshotMeta): Promise<void>;
  /** Called after each slice, before yielding to other work. */
  applied(): void;
  failed(error: unknown): void;
}

/**
 * Applies committed entries in order, in time slices. Otherwise a long backlog would delay heartbeats and the leader
 * would look dead. Snapshot restores go through the same queue.
 */
export class ApplyQueue {
  readonly #clock: Clock;
  readonly #turn: Pick<TurnEnd, "last">;
  readonly #handler: ApplyQueueHandler;
  readonly #mode: keyof typeof CHECK_INTERVAL_MAX;
  #work: Work[] = [];
  #scheduled = false;
  #restoring = false;
  #stopped = false;
  /** Time spent applying in this turn, plus any carried over (`SPENT_MS_MIN`). */
  #spentMs = 0;
  /** When the last slice ended, if it left a backlog. */
  #yieldedAtMs: number | undefined;
  /** The average time per entry at the last clock check. */
  #msPerEntry = Number.POSITIVE_INFINITY;

  /** @param mode whether the machine applies single entries or lists */
  constructor(
    clock: Clock,
    turn: Pick<TurnEnd, "last">,
    handler: ApplyQueueHandler,
    mode: keyof typeof CHECK_INTERVAL_MAX = "entries",
  ) {
    this.#clock = clock;
    this.#turn = turn;
    this.#handler = handler;
    this.#mode = mode;
  }

  entries(entries: EntryList, when: ApplyWhen): void {
    this.#work.push({ type: "entries", entries, next: 0, read: [], readTo: 0 });
    if (when === "last" || this.#spentMs >= TURN_MS) this.#runLast();
    else if (!this.#scheduled) this.#run();
  }

  /** Queues a restore, which waits for `restorable`. Earlier work is dropped, because the snapshot includes it. */
  restore(meta: SnapshotMeta): void {
    this.#work = this.#restoring ? this.#work.slice(0, 1) : [];
    this.#work.push({ type: "restore", meta, ready: false });
  }

  /** The snapshots up to this one are durable here. */
  restorable(meta: SnapshotMeta): void {
    for (const work of this.#work) {
      if (work.type === "restore" && work.meta.index <= meta.index) work.ready = true;
    }
    this.#runLast();
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Goes on after a failure of `apply`. The entries that were queued then are gone. */
  resume(): void {
    this.#stopped = false;
    this.#runLast();
  }

  #runLast(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#turn.last(() => {
      this.#scheduled = false;
      this.#spentMs = 0;
      this.#run();
    });
  }

  #run(): void {
    if (this.#stopped || this.#restoring) return;
    try {
      this.#slice();
    } catch (error) {
      this.#stopped = true;
      this.#work = [];
      this.#handler.failed(error);
    }
  }

  #slice(): void {
    const startMs = this.#clock.monotonicMs();
    const othersMs = startMs - (this.#yieldedAtMs ?? startMs);
    const budgetMs = Math.min(BACKLOG_TURN_MS_MAX, Math.max(TURN_MS, othersMs));
    this.#yieldedAtMs = undefined;
    let count = 0;
    let nextCheck = Math.max(1, this.#entriesUntilCheck(budgetMs));
    for (let work = this.#work[0]; work !== undefined; work = this.#work[0]) {
      if (work.type === "restore") {
        if (work.ready) void this.#restore(work.meta);
        break;
      }
      while (work.next < work.entries.length) {
        if (count === nextCheck) {
          const spentMs = this.#clock.monotonicMs() - startMs;
          this.#msPerEntry = spentMs / count;
          nextCheck += this.#entriesUntilCheck(budgetMs - spentMs);
        }
        if (nextCheck === count || count >= SLICE_ENTRIES_MAX) {
          this.#handler.applied();
          this.#yieldedAtMs = this.#clock.monotonicMs();
          this.#runLast();
          return;
        }
        if (work.next === work.readTo) this.#read(work, nextCheck - count);
        const until = Math.min(work.readTo, work.next + nextCheck - count);
        const first = work.readTo - work.read.length;
        this.#handler.apply(work.read.slice(work.next - first, until - first));
        count += until - work.next;
        work.next = until;
      }
      this.#work.shift();
    }
    if (count === 0) return;
    this.#handler.applied();
    const spentMs = this.#clock.monotonicMs() - startMs;
    this.#msPerEntry = spentMs / count;
    this.#spend(spentMs);
  }

  /** How many entries to apply before the next clock check, based on their cost so far; 0 if the budget is spent. */
  #entriesUntilCheck(budgetMs: number): number {
    const left = budgetMs - this.#spentMs;
    if (left <= 0) return 0;
    const halfWay = left / 2 / this.#msPerEntry;
    return Math.max(1, Math.min(CHECK_INTERVAL_MAX[this.#mode], Math.floor(halfWay)));
  }

  /** Adds to the turn's total. A turn may have several slices, triggered by messages and by completed writes. */
  #spend(ms: number): void {
    const before = this.#spentMs;
    this.#spentMs += ms;
    if (before >= SPENT_MS_MIN || this.#spentMs < SPENT_MS_MIN) return;
    this.#turn.last(() => {
      this.#spentMs = 0;
    });
  }

  /** Reads the next entries: `list` of them for a machine that takes lists, otherwise one batch for `expect`. */
  #read(work: Extract<Work, { type: "entries" }>, list: number): void {
    const { entries, next } = work;
    const count = this.#mode === "lists" ? list : ENTRIES_EXPECTED;
    work.readTo = Math.min(entries.length, next + count);
    work.read = entries.slice(next, work.readTo);
    if (this.#mode === "lists") return;
    const expected = entriesOf(work.read);
    if (expected.length > 1) this.#handler.expect(expected);
    work.read = expected;
  }

  async #restore(meta: SnapshotMeta): Promise<void> {
    this.#restoring = true;
    try {
      await this.#handler.restore(meta);
    } catch (error) {
      this.#stopped = true;
      this.#handler.failed(error);
    }
    this.#restoring = false;
    this.#work.shift();
    this.#run();
  }
}
