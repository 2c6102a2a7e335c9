// A bounded queue with a line for each address. The lines take turns, so a flood delays and loses only its own work.

/** The queue has this many slots. An item takes one, or as many as its bytes fill: 32 MiB in all. */
export const QUEUE_SLOTS = 16_384;
export const SLOT_BYTES = 2_048;

export interface Queueable {
  readonly address: string;
  readonly bytes: number;
}

interface Line<Item> {
  readonly items: Item[];
  slots: number;
}

export class FairQueue<Item extends Queueable> {
  /** The lines in the order of their turns. None is empty. */
  readonly #lines = new Map<string, Line<Item>>();
  #slots = 0;

  get isEmpty(): boolean {
    return this.#lines.size === 0;
  }

  has(address: string): boolean {
    return this.#lines.has(address);
  }

  /** @returns the items that do not fit: the newest of the longest line, which can be the given one */
  add(item: Item): Item[] {
    const own = this.#lines.get(item.address) ?? { items: [], slots: 0 };
    this.#lines.set(item.address, own);
    own.items.push(item);
    own.slots += slotsOf(item);
    this.#slots += slotsOf(item);
    const evicted: Item[] = [];
    while (this.#slots > QUEUE_SLOTS) {
      let longest = own;
      for (const line of this.#lines.values()) if (line.slots > longest.slots) longest = line;
      evicted.push(...this.#remove(longest, -1, 1));
    }
    return evicted;
  }

  /** Takes the oldest item of the line whose turn it is. */
  take(): Item | undefined {
    for (const [address, line] of this.#lines) {
      this.#lines.delete(address);
      this.#lines.set(address, line);
      return this.#remove(line, 0, 1)[0];
    }
    return undefined;
  }

  /** Takes items from the front of every line, for as long as they match. */
  takeWhile(matches: (item: Item) => boolean): Item[] {
    return [...this.#lines.values()].flatMap((line) => {
      const end = line.items.findIndex((item) => !matches(item));
      return this.#remove(line, 0, end === -1 ? line.items.length : end);
    });
  }

  #remove(line: Line<Item>, from: number, count: number): Item[] {
    const removed = line.items.splice(from, count);
    for (const item of removed) {
      line.slots -= slotsOf(item);
      this.#slots -= slotsOf(item);
      if (line.slots === 0) this.#lines.delete(item.address);
    }
    return removed;
  }
}

function slotsOf({ bytes }: Queueable): number {
  return Math.max(1, Math.ceil(bytes / SLOT_BYTES));
}
