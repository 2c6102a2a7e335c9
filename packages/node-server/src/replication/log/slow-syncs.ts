// Judges the disk by the log's own syncs. One slow sync is worth a line, and a disk that stays slow is worth a warning.
import type { OnClusterEvent } from "./cluster-events.ts";

/** A sync normally takes a few milliseconds. This is an election time-out. */
const SLOW_MS = 500;
/** A disk counts as slow after it has spent this long on slow syncs in a row. A leader resigns after the same time. */
const STREAK_MS = 2_000;
/** An idle book has no syncs that could clear its disk. */
const REMEMBERED_MS = 300_000;
const LINE_EVERY_MS = 10_000;
const WARNING_EVERY_MS = 600_000;

interface Options {
  readonly dataDir: string;
  readonly onEvent?: OnClusterEvent | undefined;
  readonly onWarning: (message: string) => void;
}

export class SlowSyncs {
  readonly #options: Options;
  readonly #now: () => number;
  #streakMs = 0;
  #last = { ms: 0, at: Number.NEGATIVE_INFINITY };
  #loggedAt = Number.NEGATIVE_INFINITY;
  #warnedAt = Number.NEGATIVE_INFINITY;

  constructor(options: Options, now = (): number => performance.now()) {
    this.#options = options;
    this.#now = now;
  }

  /** While the disk counts as slow: how long its last write took. */
  get slowMs(): number | undefined {
    return this.#streakMs >= STREAK_MS && this.#now() - this.#last.at < REMEMBERED_MS
      ? this.#last.ms
      : undefined;
  }

  /** @param tookMs from the request of a write until it was durable */
  note(tookMs: number): void {
    if (tookMs < SLOW_MS) {
      this.#streakMs = 0;
      return;
    }
    const { dataDir, onEvent, onWarning } = this.#options;
    const [ms, at] = [Math.round(tookMs), this.#now()];
    // Many writes wait for the same sync, whose time counts once.
    this.#streakMs += Math.min(ms, at - this.#last.at);
    this.#last = { ms, at };
    if (at - this.#loggedAt >= LINE_EVERY_MS) {
      this.#loggedAt = at;
      onEvent?.({ event: "slow-sync", ms }, `a write took ${ms} ms to sync`);
    }
    if (this.#streakMs < STREAK_MS || at - this.#warnedAt < WARNING_EVERY_MS) return;
    this.#warnedAt = at;
    onWarning(
      `the disk of ${dataDir} is slow: a write took ${ms} ms to sync. Find out what else uses this disk, or replace it`,
    );
  }
}
