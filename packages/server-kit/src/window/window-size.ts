// How much work may be in flight. A distant quorum responds as quickly to many bets as to few, and needs many for its
// throughput. A busy one only gets slower. So the size grows for as long as that adds little latency, as in TCP Vegas.

/** The size shrinks once it adds this much to the mean latency at the minimum size. */
const ADDED_MS_MAX = 100;
/** It never grows at this latency, which leaves a wide margin to the timeouts. */
const LATENCY_MS_MAX = 1_000;
const STEP = 1.25;
export const GROWTH_MAX = 32;
/** After such a pause, the size starts again from its minimum. */
const PAUSE_MS = 2_000;

export class WindowSize {
  readonly #min: number;
  #value: number;
  #baselineMs = 0;
  #sampledAt = Number.NEGATIVE_INFINITY;
  /** A round ends after as many samples as the window has places. */
  #round = { samples: 0, sumMs: 0, wasFull: false };

  constructor(min: number) {
    this.#min = min;
    this.#value = min;
  }

  at(now: number): number {
    if (this.#value > this.#min && now - this.#sampledAt > PAUSE_MS) this.#beginRound(this.#min);
    return this.#value;
  }

  /** @param isFull whether other work is queued */
  sample(latencyMs: number, isFull: boolean, now: number): void {
    const round = this.#round;
    this.#sampledAt = now;
    round.sumMs += latencyMs;
    round.wasFull ||= isFull;
    if (++round.samples < this.#value) return;
    const meanMs = round.sumMs / round.samples;
    if (this.#value === this.#min) this.#baselineMs = meanMs;
    const grows = round.wasFull && meanMs < Math.min(this.#baselineMs + ADDED_MS_MAX, LATENCY_MS_MAX);
    this.#beginRound(Math.round(grows ? this.#value * STEP : this.#value / STEP));
  }

  #beginRound(size: number): void {
    this.#value = Math.min(Math.max(size, this.#min), this.#min * GROWTH_MAX);
    this.#round = { samples: 0, sumMs: 0, wasFull: false };
  }
}
