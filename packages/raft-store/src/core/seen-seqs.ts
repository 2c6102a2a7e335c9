import type { ForwardRejectedReason } from "./messages.ts";

/** A seq this far ahead of the highest is ignored: no proposer has so many commands in flight. */
const GAP_MAX = 1 << 22;

/**
 * The seqs that a leader has seen from one proposer in the current term. Except for resends they arrive in order, so
 * only the highest and the gaps below it are stored. Refusals are stored too, because the proposer resends a command if
 * its refusal is lost.
 */
export class SeenSeqs {
  /** The proposer has settled all lower seqs, so they are ignored. */
  #settledBelow = 0;
  #highest = 0;
  readonly #missing = new Set<number>();
  readonly #refused = new Map<number, ForwardRejectedReason>();

  /** Drops the state of settled seqs, so that memory is bounded by the commands in flight. */
  settle(below: number): void {
    if (below <= this.#settledBelow) return;
    this.#settledBelow = below;
    if (below > this.#highest) {
      this.#highest = below - 1;
      this.#missing.clear();
    }
    for (const seq of this.#missing) if (seq < below) this.#missing.delete(seq);
    for (const seq of this.#refused.keys()) if (seq < below) this.#refused.delete(seq);
  }

  /** Records that `seq` is refused for the rest of this term. */
  refuse(seq: number, reason: ForwardRejectedReason): void {
    this.#refused.set(seq, reason);
  }

  get hasRefused(): boolean {
    return this.#refused.size > 0;
  }

  /** Why `seq` was refused, if it was. */
  refusalOf(seq: number): ForwardRejectedReason | undefined {
    return this.#refused.get(seq);
  }

  /** Records `seq` (at least 1). Returns whether it is new. */
  add(seq: number): boolean {
    if (seq < this.#settledBelow) return false;
    if (seq <= this.#highest) return this.#missing.delete(seq);
    if (seq - this.#highest > GAP_MAX) return false;
    for (let missing = this.#highest + 1; missing < seq; missing++) this.#missing.add(missing);
    this.#highest = seq;
    return true;
  }
}
