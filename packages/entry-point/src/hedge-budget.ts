// A hedge is a second copy of a request whose server is silent. A busy server is silent too, and hedging all of its
// requests would double the load. So hedges have a budget, as in gRPC and Envoy.
//
// The budget does not apply after 500 ms of silence, or once the leader has changed. A leader's writes wait those 500
// ms, and then need the budget. While the leader is silent, the gateway asks the other nodes every 25 ms whether one of
// them leads, and sends the waiting writes there at once. Clients' own copies have a second budget.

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
