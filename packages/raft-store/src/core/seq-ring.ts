const INITIAL_SLOTS = 64;

/**
 * A ring buffer indexed by consecutive sequence numbers from 1; unlike a Map, it needs no hashing. It grows to span the
 * oldest and the newest remaining item.
 */
export class SeqRing<T> {
  #slots: (T | undefined)[] = Array.from({ length: INITIAL_SLOTS });
  #oldest = 1;
  #next = 1;

  /** The lowest remaining seq, or the next seq if the ring is empty. */
  get oldest(): number {
    return this.#oldest;
  }

  /** Returns the seq assigned to `item`. */
  push(item: T): number {
    if (this.#next - this.#oldest === this.#slots.length) this.#grow();
    this.#slots[this.#slotOf(this.#next)] = item;
    return this.#next++;
  }

  get(seq: number): T | undefined {
    return seq >= this.#oldest && seq < this.#next ? this.#slots[this.#slotOf(seq)] : undefined;
  }

  delete(seq: number): void {
    if (this.get(seq) === undefined) return;
    this.#slots[this.#slotOf(seq)] = undefined;
    while (this.#oldest < this.#next && this.#slots[this.#slotOf(this.#oldest)] === undefined) this.#oldest++;
  }

  /** Oldest first. Items deleted during the iteration may or may not appear. */
  *values(): IterableIterator<T> {
    for (let seq = this.#oldest; seq < this.#next; seq++) {
      const item = this.get(seq);
      if (item !== undefined) yield item;
    }
  }

  #grow(): void {
    const slots: (T | undefined)[] = Array.from({ length: this.#slots.length * 2 });
    for (let seq = this.#oldest; seq < this.#next; seq++) slots[seq % slots.length] = this.get(seq);
    this.#slots = slots;
  }

  #slotOf(seq: number): number {
    return seq % this.#slots.length;
  }
}
