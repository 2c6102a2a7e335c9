// How long new odds are held back. A bettor with late odds fails the odds lock, so the interval is normally short. In a
// burst, twenty updates a second for thousands of sockets would leave no CPU time for the bets that cause them.

/** This interval allows at most 20 messages a second, even with inexact timers. */
export const INTERVAL_MS_MIN = 52;
const INTERVAL_MS_MAX = 1_000;
/** With this many changes of one game in a window, its odds are outdated on arrival even at the shortest interval. */
export const BURST_CHANGES = 50;
const WINDOW_MS = 1_000;

export class OddsInterval {
  /** The changes of each game in the current window. */
  readonly #changes = new Map<number, number>();
  #windowEndsAt = Number.NEGATIVE_INFINITY;
  #burstEndsAt = Number.NEGATIVE_INFINITY;

  countChange(gameId: number, now: number): void {
    if (now >= this.#windowEndsAt) {
      this.#changes.clear();
      this.#windowEndsAt = now + WINDOW_MS;
    }
    const changes = (this.#changes.get(gameId) ?? 0) + 1;
    this.#changes.set(gameId, changes);
    // Only the end of the next window shows whether the burst is over.
    if (changes === BURST_CHANGES) this.#burstEndsAt = this.#windowEndsAt + WINDOW_MS;
  }

  /** The interval after this many sockets got odds. In a burst, it is a millisecond for each. */
  after(sockets: number, now: number): number {
    if (now >= this.#burstEndsAt) return INTERVAL_MS_MIN;
    return Math.min(INTERVAL_MS_MAX, Math.max(INTERVAL_MS_MIN, sockets));
  }
}
