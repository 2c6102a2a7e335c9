// The latest bets, for the admins' ticker.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { TakenBet } from "@quorumbook/client";

/** More than fits on a screen. */
const BETS_MAX = 40;

type Ended = Pick<TakenBet, "id" | "status">;

export class TickerStore {
  readonly #bets = signal<readonly TakenBet[]>([]);
  readonly #left = signal(0);
  readonly #waiting = signal(0);
  /** Bets that arrived while the list was held, newest first. */
  #held: readonly TakenBet[] = [];
  #isHeld = false;
  /** Newest first. */
  readonly bets: ReadonlySignal<readonly TakenBet[]> = this.#bets;
  /** How many bets did not fit into the last message. */
  readonly left: ReadonlySignal<number> = this.#left;
  /** How many bets have arrived since the list was held. */
  readonly waiting: ReadonlySignal<number> = this.#waiting;

  /**
   * @param bets  as they were taken, the oldest first
   * @param left  how many more there were
   * @param ended bets that were voided or sold since the last message
   */
  add(bets: readonly TakenBet[], left: number, ended: readonly Ended[] = []): void {
    if (this.#isHeld) {
      this.#held = onTop(bets.toReversed(), this.#held);
      this.#waiting.value += bets.length + left;
    } else this.#bets.value = onTop(bets.toReversed(), this.#bets.peek());
    if (bets.length > 0) this.#left.value = left;
    for (const bet of ended) this.replace(bet);
  }

  /** Holds new bets back, so that the list does not move under the pointer. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    if (isHeld || this.#waiting.peek() === 0) return;
    this.#bets.value = onTop(this.#held, this.#bets.peek());
    this.#held = [];
    this.#waiting.value = 0;
  }

  /** Call it when the user or the filter changes. */
  clear(): void {
    this.#bets.value = [];
    this.#left.value = 0;
    this.#held = [];
    this.#waiting.value = 0;
  }

  /** Updates the status of a bet that has ended. */
  replace(ended: Ended): void {
    const withEnd = (bet: TakenBet): TakenBet =>
      bet.id === ended.id ? { ...bet, status: ended.status } : bet;
    this.#bets.value = this.#bets.peek().map(withEnd);
    this.#held = this.#held.map(withEnd);
  }
}

function onTop(newer: readonly TakenBet[], older: readonly TakenBet[]): readonly TakenBet[] {
  return [...newer, ...older].slice(0, BETS_MAX);
}
