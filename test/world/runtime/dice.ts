import { hash } from "node:crypto";

/** Random numbers from a seed, by the generator sfc32. */
export class Dice {
  readonly #state: Int32Array;

  constructor(seed: string) {
    this.#state = new Int32Array(Uint8Array.from(hash("sha256", seed, "buffer")).buffer, 0, 4);
  }

  /** At least 0, and less than 1. */
  next(): number {
    const state = this.#state;
    const [b, c] = [state[1]!, state[2]!];
    const sum = (state[0]! + b + state[3]!++) | 0;
    state[0] = b ^ (b >>> 9);
    state[1] = c + (c << 3);
    state[2] = ((c << 21) | (c >>> 11)) + sum;
    return (sum >>> 0) / 2 ** 32;
  }

  /** A whole number. Each order of magnitude is as likely as any other, so short and long times both occur. */
  between(least: number, most: number): number {
    return Math.round(least * (most / least) ** this.next());
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  weighted<Item>(items: readonly (readonly [weight: number, Item])[]): Item {
    let left = this.next() * items.reduce((sum, [weight]) => sum + weight, 0);
    return (items.find(([weight]) => (left -= weight) < 0) ?? items.at(-1)!)[1];
  }

  /** So many different items, or all if there are fewer. */
  some<Item>(items: readonly Item[], count: number): Item[] {
    const rest = [...items];
    return Array.from({ length: count }, () => rest.splice(Math.floor(this.next() * rest.length), 1)).flat();
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.next() * items.length)]!;
  }
}
