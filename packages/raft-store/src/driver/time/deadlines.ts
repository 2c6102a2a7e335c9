/** The granularity of deadlines. Calls share buckets instead of having a timer each. */
const BUCKET_MS = 20;

/** Items with deadlines, in time buckets. Adding and removing take constant time. */
export class Deadlines<T> {
  readonly #buckets = new Map<number, Set<T>>();
  /** The first bucket that may hold something. */
  #first = Number.POSITIVE_INFINITY;

  /** Returns a ticket for `remove`. */
  add(item: T, atMs: number): number {
    const ticket = Math.ceil(atMs / BUCKET_MS);
    const bucket = this.#buckets.get(ticket);
    if (bucket === undefined) this.#buckets.set(ticket, new Set([item]));
    else bucket.add(item);
    this.#first = Math.min(this.#first, ticket);
    return ticket;
  }

  remove(item: T, ticket: number): void {
    const bucket = this.#buckets.get(ticket);
    if (bucket?.delete(item) === true && bucket.size === 0) this.#buckets.delete(ticket);
  }

  /** Removes and returns what has expired by now, earliest first. */
  expire(nowMs: number): T[] {
    const due = Math.floor(nowMs / BUCKET_MS);
    if (this.#first > due) return [];
    const tickets = [...this.#buckets.keys()].filter((ticket) => ticket <= due).sort((a, b) => a - b);
    const expired = tickets.flatMap((ticket) => [...(this.#buckets.get(ticket) as Set<T>)]);
    for (const ticket of tickets) this.#buckets.delete(ticket);
    this.#first = Math.min(...this.#buckets.keys());
    return expired;
  }
}
