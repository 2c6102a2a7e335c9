// Finds accounts by the hash of their name.

import { HashIndex, type Match } from "../base/columns/hash-index.ts";
import type { ObjectColumn } from "../base/columns/object-column.ts";
import type { Scatter } from "../base/columns/scatter.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import type { UserId } from "../base/units.ts";
import { TAG } from "../base/tags.ts";

export class NameIndex implements Match {
  readonly #names: ObjectColumn<UserId>;
  readonly #hasher: Hasher;
  readonly #scatter: Scatter;
  readonly #rows = new HashIndex();
  #sought = "";

  /** @param names the name of each row */
  constructor(names: ObjectColumn<UserId>, hasher: Hasher, scatter: Scatter) {
    this.#names = names;
    this.#hasher = hasher;
    this.#scatter = scatter;
  }

  /** @returns the row, or 0 */
  find(name: UserId): number {
    this.#sought = name;
    return this.#rows.find(this.#hashOf(name), this);
  }

  /** Part of `find`. */
  matches(row: number): boolean {
    return this.#names.get(row) === this.#sought;
  }

  /** The name must not be in the index. */
  insert(name: UserId, row: number): void {
    this.#rows.insert(this.#hashOf(name), row);
  }

  /** The hash is private to this process. */
  #hashOf(name: UserId): number {
    const { low, high } = this.#hasher.start(TAG.accountName).text(name).finish();
    return this.#scatter.of(low, high);
  }
}
