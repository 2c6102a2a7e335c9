// Remembers the house's signing key from the first visit, so that a change of key is noticed.
import type { TextStorage } from "./preferences.ts";

const KEY = "quorumbook.receipt-key";

export class HouseKey {
  readonly #storage: TextStorage;

  constructor(storage: TextStorage) {
    this.#storage = storage;
  }

  /** Keeps the key, if it is the first. @returns whether it is the one that is kept */
  keep(key: string): boolean {
    if (this.#storage.getItem(KEY) === null) this.#storage.setItem(KEY, key);
    return this.#storage.getItem(KEY) === key;
  }

  /** As `keep`, but a key to which the kept one has handed over takes its place. */
  async follow(key: string, followsFrom: (kept: string) => Promise<boolean>): Promise<boolean> {
    if (await followsFrom(this.#storage.getItem(KEY) ?? key)) this.#storage.setItem(KEY, key);
    return this.keep(key);
  }
}
