// A hedge is a second copy of a request whose server is silent. A busy server is silent too, and hedging all of its
// requests would double the load. So hedges have a budget, as in gRPC and Envoy.

/** This covers the requests that ordinarily wait at a server when it hangs. */
export const HEDGES_AT_ONCE = 128;
const MS_PER_HEDGE = 30;

export class HedgeBudget {
  #fullAt = Number.NEGATIVE_INFINITY;

  /** Takes one hedge, if any is left. */
  take(now = performance.now()): boolean {
    const fullAt = Math.max(this.#fullAt, now) + MS_PER_HEDGE;
    if (fullAt - now > HEDGES_AT_ONCE * MS_PER_HEDGE) return false;
    this.#fullAt = fullAt;
    return true;
  }
}
