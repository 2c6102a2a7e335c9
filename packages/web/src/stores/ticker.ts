// The latest bets, for the admins' ticker. The stream brings new single bets; earlier ones and multiples are read.
import { computed, type ReadonlySignal, signal } from "@preact/signals";
import type { Multiple, TakenBet } from "@quorumbook/client";

/** More than fits on a screen. */
const LINES_MAX = 40;

export type TakenMultiple = Multiple & { readonly userId: string };
export type TickerLine = TakenBet | TakenMultiple;
export interface TickerFilter {
  readonly minStake?: number;
  readonly userId?: string;
}
type Ended = Pick<TakenBet, "id" | "status">;

export class TickerStore {
  readonly #lines = signal<readonly TickerLine[]>([]);
  readonly #left = signal(0);
  readonly #waiting = signal(0);
  /** Bets that arrived while the list was held, newest first. */
  #held: readonly TickerLine[] = [];
  #isHeld = false;
  #filter: TickerFilter = {};
  /** Single bets and multiples, newest first. */
  readonly lines: ReadonlySignal<readonly TickerLine[]> = this.#lines;
  /** The single bets among them. */
  readonly bets: ReadonlySignal<readonly TakenBet[]> = computed(() => this.#lines.value.filter(isSingle));
  /** How many bets did not fit into the last message. */
  readonly left: ReadonlySignal<number> = this.#left;
  /** How many bets have arrived since the list was held. */
  readonly waiting: ReadonlySignal<number> = this.#waiting;

  /**
   * @param bets  the new bets of a message
   * @param left  how many more there were
   * @param ended bets that were voided or sold since the last message
   */
  add(bets: readonly TakenBet[], left: number, ended: readonly Ended[] = []): void {
    this.put(bets);
    if (this.#isHeld) this.#waiting.value += left;
    if (bets.length > 0) this.#left.value = left;
    for (const bet of ended) this.replace(bet);
  }

  /** Adds bets in any order. One that is listed already gets its new state, such as a corrected result. */
  put(read: readonly TickerLine[]): void {
    const known = new Set([...this.#lines.peek(), ...this.#held].map(keyOf));
    const oldest = this.#lines.peek()[LINES_MAX - 1]?.index ?? 0;
    const added = read.filter((line) => this.#fits(line) && !known.has(keyOf(line)) && line.index >= oldest);
    this.#change((line) => {
      const now = read.find((one) => keyOf(one) === keyOf(line)) ?? line;
      // The stream may have reported a single's void or sale after this was read.
      return isSingle(line) && now.status === "open" && ["void", "cashedOut"].includes(line.status)
        ? line
        : now;
    });
    if (this.#isHeld) {
      this.#held = merged(added, this.#held);
      this.#waiting.value += added.length;
    } else this.#lines.value = merged(added, this.#lines.peek());
  }

  /** Holds new bets back, so that the list does not move under the pointer. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    if (isHeld || this.#waiting.peek() === 0) return;
    this.#lines.value = merged(this.#held, this.#lines.peek());
    this.#held = [];
    this.#waiting.value = 0;
  }

  /** Call it when the user or the filter changes. Bets that are still on their way and do not fit the filter are dropped. */
  clear(filter: TickerFilter = {}): void {
    this.#filter = filter;
    this.#lines.value = [];
    this.#left.value = 0;
    this.#held = [];
    this.#waiting.value = 0;
  }

  /** Updates the status of a single bet that has ended. */
  replace({ id, status }: Ended): void {
    this.#change((line) => (isSingle(line) && line.id === id ? { ...line, status } : line));
  }

  #fits(line: TickerLine): boolean {
    const { minStake = 0, userId = line.userId } = this.#filter;
    return line.userId === userId && (isSingle(line) ? line.stake : line.cost) >= minStake;
  }

  #change(change: (line: TickerLine) => TickerLine): void {
    this.#lines.value = this.#lines.peek().map(change);
    this.#held = this.#held.map(change);
  }
}

export function isSingle(line: TickerLine): line is TakenBet {
  return "gameId" in line;
}

/** Single bets and multiples are numbered apart. */
export function keyOf(line: TickerLine): string {
  return `${isSingle(line) ? "" : "multiple-"}${line.id}`;
}

function merged(some: readonly TickerLine[], others: readonly TickerLine[]): readonly TickerLine[] {
  return [...some, ...others].sort((a, b) => b.index - a.index || b.id - a.id).slice(0, LINES_MAX);
}
