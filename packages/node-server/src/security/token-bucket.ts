// A token bucket allows a burst at once, and a steady rate after it.

export class TokenBucket {
  readonly #burst: number;
  readonly #refillPerSecond: number;
  #tokens: number;
  #at: number;

  /** @param now milliseconds, monotonic */
  constructor(burst: number, refillPerSecond: number, now: number) {
    this.#burst = burst;
    this.#refillPerSecond = refillPerSecond;
    this.#tokens = burst;
    this.#at = now;
  }

  /** Takes one token. Returns 0 if there was one, else the seconds until there is. */
  take(now: number): number {
    const wait = this.secondsToWait(now);
    if (wait === 0) this.#tokens -= 1;
    return wait;
  }

  /** Takes tokens for work that is already done. The bucket can go into debt. */
  charge(tokens: number, now: number): void {
    this.#refill(now);
    this.#tokens -= tokens;
  }

  secondsToWait(now: number): number {
    this.#refill(now);
    return this.#tokens < 1 ? (1 - this.#tokens) / this.#refillPerSecond : 0;
  }

  #refill(now: number): void {
    this.#tokens = Math.min(this.#burst, this.#tokens + ((now - this.#at) / 1000) * this.#refillPerSecond);
    this.#at = now;
  }
}
