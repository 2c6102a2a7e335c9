// Which row is due next: a binary heap by time, then id. Derived from the rows, not part of the digest.

import { NONE } from "./game-record.ts";

interface Deadline {
  readonly at: number;
  readonly id: number;
}

export class Deadlines {
  readonly #heap: Deadline[] = [];
  /** The time under which each row is in the heap. A feed that keeps putting off a deadline adds nothing. */
  readonly #queued = new Map<number, number>();
  readonly #passedBy = new Set<number>();
  readonly #timeOf: (id: number) => number;
  /** The heap is pruned when it has this many entries. */
  #pruneAt = 1_024;

  /** @param timeOf the deadline of a row as it is now, or `NONE` */
  constructor(timeOf: (id: number) => number) {
    this.#timeOf = timeOf;
  }

  /** Call it when a row gets a deadline, or an earlier one. */
  watch(id: number): void {
    const at = this.#timeOf(id);
    if (at === NONE || at >= (this.#queued.get(id) ?? Number.POSITIVE_INFINITY)) return;
    this.#queued.set(id, at);
    this.#add({ at, id });
    if (this.#heap.length >= this.#pruneAt) this.#prune();
  }

  /** The first row that is due at that time, or 0. It stays first until its deadline changes. */
  due(now: number): number {
    for (let first = this.#heap[0]; first !== undefined && first.at <= now; first = this.#heap[0]) {
      const { at, id } = first;
      if (this.#timeOf(id) === at) return id;
      this.#pop();
      if (this.#queued.get(id) === at) this.#queued.delete(id);
      this.watch(id);
    }
    return 0;
  }

  /** Takes the row that `due` has just named out of the list, until `takeUpAgain`. */
  passBy(): void {
    const { id } = this.#heap[0] as Deadline;
    this.#pop();
    this.#queued.delete(id);
    this.#passedBy.add(id);
  }

  takeUpAgain(): void {
    for (const id of this.#passedBy) this.watch(id);
    this.#passedBy.clear();
  }

  /** Drops the rows that have lost their deadline, such as a day's confirmed deposits. Amortized O(1). */
  #prune(): void {
    for (const deadline of this.#heap.splice(0)) {
      if (this.#timeOf(deadline.id) === NONE) this.#queued.delete(deadline.id);
      else this.#add(deadline);
    }
    this.#pruneAt = Math.max(this.#pruneAt, 2 * this.#heap.length);
  }

  #add(added: Deadline): void {
    const heap = this.#heap;
    let place = heap.length;
    heap.push(added);
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (!isBefore(added, heap[parent] as Deadline)) break;
      heap[place] = heap[parent] as Deadline;
      place = parent;
    }
    heap[place] = added;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let place = 0;
    for (;;) {
      let child = place * 2 + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isBefore(heap[child + 1] as Deadline, heap[child] as Deadline)) child++;
      if (!isBefore(heap[child] as Deadline, last)) break;
      heap[place] = heap[child] as Deadline;
      place = child;
    }
    heap[place] = last;
  }
}

function isBefore(one: Deadline, other: Deadline): boolean {
  return one.at < other.at || (one.at === other.at && one.id < other.id);
}
