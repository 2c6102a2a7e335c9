/** A rate limiter, so that snapshots leave disk and network bandwidth for the log. */
export class Pacer {
  readonly #bytesPerMs: number;
  #freeAtMs = 0;

  constructor(bytesPerSecond: number) {
    this.#bytesPerMs = bytesPerSecond / 1000;
  }

  /** Reserves `bytes`, and returns the milliseconds to wait before sending them. */
  reserve(nowMs: number, bytes: number): number {
    const at = Math.max(nowMs, this.#freeAtMs);
    this.#freeAtMs = at + bytes / this.#bytesPerMs;
    return at - nowMs;
  }
}
