// Finds an account's wagers on one match. A match may have millions of bettors, so this is an open-addressed table of
// plain numbers, and no `Map`.

const [ACCOUNT, NEWEST, WIDTH] = [0, 1, 2];
const FREE = 0;

export class MatchOwners {
  #slots = new Uint32Array(4 * WIDTH);
  #count = 0;

  /** The account's newest row, or 0 if it has none. */
  newestOf(account: number): number {
    return this.#slots[this.#find(account) + NEWEST]!;
  }

  setNewest(account: number, newest: number): void {
    if (4 * this.#count * WIDTH >= 3 * this.#slots.length) this.#grow();
    const slots = this.#slots;
    const slot = this.#find(account);
    if (slots[slot + ACCOUNT] === FREE) this.#count++;
    slots[slot + ACCOUNT] = account;
    slots[slot + NEWEST] = newest;
  }

  accounts(): number[] {
    return [...this.#slots].filter((value, place) => place % WIDTH === ACCOUNT && value !== FREE);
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
