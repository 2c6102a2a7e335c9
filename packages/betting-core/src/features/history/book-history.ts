// The history as users of the library see it: sizes, roots and proofs.

import type { BetProof, History } from "../../book.ts";
import { bytesOf } from "../../kernel/base/hash/sha256.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { BetId } from "../../kernel/base/units.ts";
import { openedNames } from "./named-leaf.ts";
import {
  betLeaf,
  consistencyPath,
  consistencySubtrees,
  hashHistory,
  historyRoot,
  historySize,
  inclusionPath,
  placeOfBet,
} from "./tree.ts";

export class BookHistory implements History {
  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  get size(): number {
    return historySize(this.#state);
  }

  get saltedFrom(): number | undefined {
    return this.#state.history.salt?.from;
  }

  hash(leavesMax: number): number {
    return hashHistory(this.#state, leavesMax);
  }

  root(size: number = this.size): Uint8Array<ArrayBuffer> {
    this.#check(size, 0);
    return bytesOf(historyRoot(this.#state, size));
  }

  proveBet(id: BetId, size: number = this.size): BetProof | undefined {
    this.#check(size, 0);
    if (!Number.isInteger(id) || id < 1 || id > this.#state.bets.count) return undefined;
    const leafIndex = placeOfBet(this.#state, id);
    if (leafIndex >= size) return undefined;
    const path = inclusionPath(this.#state, leafIndex, size).map(bytesOf);
    const names = openedNames(this.#state, leafIndex, [this.#state.bets.game.get(id)]);
    return { leaf: betLeaf(this.#state, id, leafIndex), leafIndex, path, ...(names && { names }) };
  }

  leafIndexOf(id: BetId): number {
    return placeOfBet(this.#state, id);
  }

  proveConsistency(from: number, to: number = this.size): readonly Uint8Array[] {
    this.#checkPair(from, to);
    return consistencyPath(this.#state, from, to).map(bytesOf);
  }

  exposesLeaf(from: number, to: number): boolean {
    this.#checkPair(from, to);
    const { saltedFrom = to } = this;
    const hasLeaf = consistencySubtrees(from, to).some(
      ({ start, count }) => count === 1 && start < saltedFrom,
    );
    // A new book has a few commands before its salt, but no bets.
    return hasLeaf && this.#state.history.rowsBefore(saltedFrom) !== saltedFrom;
  }

  #checkPair(from: number, to: number): void {
    this.#check(to, 1);
    if (!Number.isInteger(from) || from < 1 || from > to)
      throw new RangeError(`no tree of ${from} leaves before ${to}`);
  }

  /** Checks the size and hashes the tree up to it, which proofs need. */
  #check(size: number, min: number): void {
    if (!Number.isInteger(size) || size < min || size > this.size) {
      throw new RangeError(`the history has ${this.size} leaves, not ${size}`);
    }
    const { hashed } = this.#state.history;
    if (size > hashed) hashHistory(this.#state, size - hashed);
  }
}
