import type { Entry, EntryList, SnapshotMeta } from "../../core/entry.ts";
import { entriesOf } from "../../core/run-list.ts";
import type { Clock } from "../../runtime.ts";
import type { TurnEnd } from "../turn-end.ts";

/** Entries announced to the machine together. */
const ENTRIES_EXPECTED = 64;
/** The time in one turn after which other work gets its own. */
const TURN_MS = 4;
/**
 * Entries applied between two looks at the clock, at most: some of those that come may cost a hundred times the last one. A
 * machine that takes lists gets each of these as one, and gains more by longer ones than a rare late turn costs.
 */
const BETWEEN_LOOKS_MAX = { entries: 16, lists: 64 } as const;
/** Entries in one slice, however quick they are. */
const SLICE_ENTRIES_MAX = 4096;
/** Less time than this is carried over to the next turn, because resetting it would cost more. */
const SPENT_MS_MIN = 0.5;

type Work =
  | {
      readonly type: "entries";
      readonly entries: EntryList;
      /** The place of the next among them. */
      next: number;
      /** Those that were read last, up to the place `readTo`. */
      read: EntryList;
      readTo: number;
    }
  | { readonly type: "restore"; readonly meta: SnapshotMeta; ready: boolean };

/**
 * A leader applies at once, so that its callers' next commands travel with the commit index. Anybody else applies last
 * in the turn, behind what it sends and writes: its disk is at work meanwhile on the entries that the leader waits for,
 * which came with these.
 */
export type ApplyWhen = "at-once" | "last";

export interface ApplyQueueHandler {
  /** Several that will be applied next, unless the queue stops before; not of those that go as lists. */
  expect(entries: readonly Entry[]): void;
  /** These, at least one, in their order. */
  apply(entries: EntryList): void;
  restore(meta: SnapshotMeta): Promise<void>;
  /** After a run of applies, before other work gets its turn. */
  applied(): void;
  failed(error: unknown): void;
}

/**
 * Applies committed entries in order, in slices, so that a long backlog does not keep heartbeats waiting (a leader that
 * only applies looks dead). Restoring a snapshot takes its place in the same order.
 */
export class ApplyQueue {
  readonly #clock: Clock;
  readonly #turn: Pick<TurnEnd, "last">;
  readonly #handler: ApplyQueueHandler;
  readonly #takes: keyof typeof BETWEEN_LOOKS_MAX;
  #work: Work[] = [];
  #scheduled = false;
  #restoring = false;
  #stopped = false;
  /** Time that the slices of this turn took, and of those before as long as it is less than is worth a callback. */
  #spentMs = 0;
  /** What an entry cost, by the last look at the clock. */
  #msEach = Number.POSITIVE_INFINITY;

  /** @param takes whether the machine applies one entry after another or lists of them */
  constructor(
    clock: Clock,
    turn: Pick<TurnEnd, "last">,
    handler: ApplyQueueHandler,
    takes: keyof typeof BETWEEN_LOOKS_MAX = "entries",
  ) {
    this.#clock = clock;
    this.#turn = turn;
    this.#handler = handler;
    this.#takes = takes;
  }

  entries(entries: EntryList, when: ApplyWhen): void {
    this.#work.push({ type: "entries", entries, next: 0, read: [], readTo: 0 });
    if (when === "last" || this.#spentMs >= TURN_MS) this.#runLast();
    else if (!this.#scheduled) this.#run();
  }

  /** Restores once `restorable` was called. What waits before it is dropped: the snapshot includes it. */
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
      this.#handler.failed(error);
    }
  }

  #slice(): void {
    const began = this.#clock.monotonicMs();
    let count = 0;
    let look = Math.max(1, this.#entriesUntilLook(0));
    for (let work = this.#work[0]; work !== undefined; work = this.#work[0]) {
      if (work.type === "restore") {
        if (work.ready) void this.#restore(work.meta);
        break;
      }
      while (work.next < work.entries.length) {
        if (count === look) {
          const spentMs = this.#clock.monotonicMs() - began;
          this.#msEach = spentMs / count;
          look += this.#entriesUntilLook(spentMs);
        }
        if (look === count || count >= SLICE_ENTRIES_MAX) {
          this.#handler.applied();
          this.#runLast();
          return;
        }
        if (work.next === work.readTo) this.#read(work, look - count);
        const until = Math.min(work.readTo, work.next + look - count);
        const first = work.readTo - work.read.length;
        this.#handler.apply(work.read.slice(work.next - first, until - first));
        count += until - work.next;
        work.next = until;
      }
      this.#work.shift();
    }
    if (count === 0) return;
    this.#handler.applied();
    const spentMs = this.#clock.monotonicMs() - began;
    this.#msEach = spentMs / count;
    this.#spend(spentMs);
  }

  /** How many may be applied before the clock is looked at again, by what they have cost so far; 0 if the turn is over. */
  #entriesUntilLook(spentMs: number): number {
    const left = TURN_MS - this.#spentMs - spentMs;
    if (left <= 0) return 0;
    const halfWay = left / 2 / this.#msEach;
    return Math.max(1, Math.min(BETWEEN_LOOKS_MAX[this.#takes], Math.floor(halfWay)));
  }

  /** A turn may bring several slices: what comes from a leader, and what the disk has written. */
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
    const count = this.#takes === "lists" ? list : ENTRIES_EXPECTED;
    work.readTo = Math.min(entries.length, next + count);
    work.read = entries.slice(next, work.readTo);
    if (this.#takes === "lists") return;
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
