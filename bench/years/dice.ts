// Pseudo-random numbers, the same in each run.

export class Dice {
  #state: number;

  constructor(seed = 0) {
    this.#state = seed;
  }

  /** From 0 to below 1. */
  next(): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return ((mixed ^ (mixed >>> 16)) >>> 0) / 2 ** 32;
  }

  below(count: number): number {
    return Math.floor(this.next() * count);
  }

  /** Like `below`, but low numbers come more often. */
  skewed(count: number): number {
    return Math.floor(this.next() * this.next() * count);
  }
}
