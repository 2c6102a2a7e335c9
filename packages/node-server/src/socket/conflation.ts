// Odds that change faster than anybody reads are merged: at most twenty messages a second a game, and never one
// out of order.
import type { PublicItem } from "../replication/feed/event-feed.ts";
import { INTERVAL_MS_MIN, OddsInterval } from "./odds-interval.ts";

export interface ConflationClock {
  /** Returns the time of a monotonic clock, in milliseconds. */
  now(): number;
  /** Calls back once, after at least that many milliseconds. Returns a function that cancels it. */
  after(ms: number, then: () => void): () => void;
}

/**
 * Holds back the newest change of odds of each game. Any other item is sent at once, after what was held back. So the
 * stream stays in the order of the log, and a client may resume from the last index that it got.
 */
export class Conflation {
  readonly #send: (items: readonly PublicItem[]) => number;
  readonly #clock: ConflationClock;
  /** The held change of each game. A newer one moves to the end, so the map is in the order of the log. */
  readonly #held = new Map<number, PublicItem>();
  readonly #interval = new OddsInterval();
  #lastSentAt = Number.NEGATIVE_INFINITY;
  #intervalMs = INTERVAL_MS_MIN;
  #cancel: (() => void) | undefined;

  /** @param send returns how many sockets got one item, at most */
  constructor(send: (items: readonly PublicItem[]) => number, clock: ConflationClock) {
    this.#send = send;
    this.#clock = clock;
  }

  add(item: PublicItem): void {
    if (item.event.type === "oddsChanged") {
      const { gameId } = item.event;
      this.#interval.countChange(gameId, this.#clock.now());
      this.#held.delete(gameId);
      this.#held.set(gameId, item);
      this.#sendWhenDue();
      return;
    }
    // This item must not wait, so the held odds are sent early, ahead of it. The interval starts again from here.
    if (this.#held.size > 0) this.#sendHeld();
    this.#send([item]);
  }

  #sendWhenDue(): void {
    if (this.#cancel !== undefined) return;
    const wait = this.#lastSentAt + this.#intervalMs - this.#clock.now();
    if (wait <= 0) this.#sendHeld();
    else this.#cancel = this.#clock.after(wait, () => this.#sendHeld());
  }

  #restart(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#lastSentAt = this.#clock.now();
  }

  #sendHeld(): void {
    this.#restart();
    const items = [...this.#held.values()];
    this.#held.clear();
    this.#intervalMs = this.#interval.after(this.#send(items), this.#lastSentAt);
  }

  /** Forgets what is held back: a snapshot takes its place. */
  reset(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#held.clear();
  }
}
