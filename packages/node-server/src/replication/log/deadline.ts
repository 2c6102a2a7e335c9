// One deadline for all waits of a request.

/**
 * A request may wait for token keys, a read point, an index, its account and its commit. This bounds their sum: the
 * interface promises an answer within 5 s, and the entry point gives up after 7.
 */
export const REQUEST_WAIT_MS = 4_500;

export class Deadline {
  #beganAt = performance.now();
  readonly #ms: number;

  /** @param ms how long from now the request may wait in all */
  constructor(ms: number = REQUEST_WAIT_MS) {
    this.#ms = ms;
  }

  /** How long ago the request came. */
  get elapsedMs(): number {
    return performance.now() - this.#beganAt;
  }

  /** Extends the deadline by the time that the client took to send its body. */
  leaveOut(ms: number): void {
    this.#beganAt += ms;
  }

  /** The time that is left, but no more than `most` ms. */
  within(most: number): number {
    return Math.max(0, Math.min(most, this.#ms - this.elapsedMs));
  }
}
