// Alternates busy and quiet periods. Most bugs need many concurrent events, but some need a long idle period first. A
// run that is always busy misses those, and is slow.
import type { Random } from "../../core/random.ts";
import { between } from "./chance.ts";

/** Durations in virtual milliseconds. */
export interface TempoPlan {
  readonly busyMs: number;
  readonly quietMs: number;
  /** How many times slower everything is while it is quiet. */
  readonly slowdown: number;
}

/** Alternating busy and quiet periods, each of random length around its mean. */
export class Tempo {
  readonly #plan: TempoPlan;
  readonly #random: Random;
  #busy = true;
  #until = 0;

  constructor(plan: TempoPlan, random: Random) {
    this.#plan = plan;
    this.#random = random;
  }

  /** Stretches a wait of `busyWaitMs` during a quiet period. The next busy period cuts it short. */
  waitMs(nowMs: number, busyWaitMs: number): number {
    while (this.#until <= nowMs) {
      this.#busy = this.#until === 0 || !this.#busy;
      const mean = this.#busy ? this.#plan.busyMs : this.#plan.quietMs;
      this.#until += between(this.#random, 0.2 * mean, 1.8 * mean);
    }
    if (this.#busy) return busyWaitMs;
    return Math.min(busyWaitMs * this.#plan.slowdown, this.#until - nowMs + busyWaitMs);
  }
}
