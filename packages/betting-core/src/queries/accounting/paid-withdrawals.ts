// A month's journal entries that have no ledger row, in the order of the log. Each takes one number of 8 bytes, and they
// are sorted in small batches when they are first read.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";

/** A batch has the entries of this many log indexes. */
const BATCH_INDEXES = 0x4000;
/** An entry's number is its index within the batch times this, plus the payment's id. */
const IDS = 0x40_0000_0000;

export class PaidWithdrawals {
  length = 0;
  readonly #batches = new Map<number, number[]>();
  /** The batches in order, each with the place of its first entry. */
  readonly #order: { readonly batch: number; readonly first: number; isSorted: boolean }[] = [];

  /** All entries must be added before the first is read. */
  add(index: number, paymentId: number): void {
    const batch = Math.floor(index / BATCH_INDEXES);
    if (!this.#batches.has(batch)) this.#batches.set(batch, []);
    this.#batches.get(batch)!.push((index % BATCH_INDEXES) * IDS + paymentId);
    this.length++;
  }

  at(place: number): { readonly index: number; readonly paymentId: number } | undefined {
    if (place >= this.length) return undefined;
    const order = this.#order;
    if (order.length === 0) {
      let first = 0;
      for (const [batch, { length }] of [...this.#batches].sort(([one], [other]) => one - other)) {
        order.push({ batch, first, isSorted: false });
        first += length;
      }
    }
    const found = order[countWhile(order.length, (at) => order[at]!.first <= place) - 1]!;
    const numbers = this.#batches.get(found.batch)!;
    if (!found.isSorted) numbers.sort((one, other) => one - other);
    found.isSorted = true;
    const number = numbers[place - found.first]!;
    return { index: found.batch * BATCH_INDEXES + Math.floor(number / IDS), paymentId: number % IDS };
  }
}
