// Finds an account's wagers on one match. A match may have millions of bettors, so this is an open-addressed table of
// plain numbers, and no `Map`.

import type { Image } from "../../kernel/base/columns/image.ts";

const [ACCOUNT, NEWEST, WIDTH] = [0, 1, 2];
const FREE = 0;
/** Each range of 65 536 accounts has its own table, so growing or copying one takes a bounded time. */
const SHARD_BITS = 16;

export class MatchOwners {
  readonly #shards: Shard[] = [new Shard()];

  /** The account's newest row, or 0 if it has none. */
  newestOf(account: number): number {
    const shard = account >>> SHARD_BITS;
    return shard < this.#shards.length ? this.#shards[shard]!.newestOf(account) : 0;
  }

  setNewest(account: number, newest: number): void {
    while (this.#shards.length <= account >>> SHARD_BITS) this.#shards.push(new Shard());
    this.#shards[account >>> SHARD_BITS]!.setNewest(account, newest);
  }

  *accounts(): Generator<number> {
    for (const shard of this.#shards) yield* shard.accounts();
  }

  transfer(image: Image): void {
    const count = image.value(this.#shards.length);
    while (this.#shards.length < count) this.#shards.push(new Shard());
    image.all(...this.#shards);
  }
}

class Shard {
  #slots = new Uint32Array(4 * WIDTH);
  #count = 0;
  /** An image may still read the slots. */
  #isShared = false;

  newestOf(account: number): number {
    return this.#slots[this.#find(account) + NEWEST]!;
  }

  setNewest(account: number, newest: number): void {
    if (4 * this.#count * WIDTH >= 3 * this.#slots.length) this.#grow();
    else if (this.#isShared) this.#slots = this.#slots.slice();
    this.#isShared = false;
    const slots = this.#slots;
    const slot = this.#find(account);
    if (slots[slot + ACCOUNT] === FREE) this.#count++;
    slots[slot + ACCOUNT] = account;
    slots[slot + NEWEST] = newest;
  }

  *accounts(): Generator<number> {
    const slots = this.#slots;
    for (let slot = 0; slot < slots.length; slot += WIDTH)
      if (slots[slot + ACCOUNT] !== FREE) yield slots[slot + ACCOUNT]!;
  }

  transfer(image: Image): void {
    this.#count = image.value(this.#count);
    this.#slots = image.array(this.#slots);
    this.#isShared = true;
  }

  /** Returns the account's slot, or the free one that it would get. */
  #find(account: number): number {
    const slots = this.#slots;
    const mask = slots.length - WIDTH;
    // The upper bits of the product keep the order of the slots, so growing writes them front to back.
    let slot = (Math.imul(account, 0x9e3779b1) >>> Math.clz32(mask)) & mask;
    while (slots[slot + ACCOUNT] !== account && slots[slot + ACCOUNT] !== FREE) slot = (slot + WIDTH) & mask;
    return slot;
  }

  #grow(): void {
    const old = this.#slots;
    const slots = (this.#slots = new Uint32Array(2 * old.length));
    for (let from = 0; from < old.length; from += WIDTH) {
      if (old[from + ACCOUNT] === FREE) continue;
      const to = this.#find(old[from + ACCOUNT]!);
      for (let field = 0; field < WIDTH; field++) slots[to + field] = old[from + field]!;
    }
  }
}
