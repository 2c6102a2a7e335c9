// Figures by account, in one array of numbers. As 100 000 objects, they would make the garbage collector pause the book.

import { type Figures, figuresAt } from "./figures.ts";

const CELLS = 8;
const [FIRST_BET_AT, LAST_BET_AT] = [6, 7];

export class AccountSums {
  /** The accounts that have figures, in no order. */
  readonly #accounts: number[] = [];
  #cells = new Float64Array(0);

  keys(): Iterable<number> {
    return this.#accounts;
  }

  /** An account without figures has zeros. */
  get(account: number): Figures {
    return figuresAt(this.#cells, account * CELLS);
  }

  /** It has a meaning only once `lastBetAt` is above 0. */
  firstBetAt(account: number): number {
    return this.#cells[account * CELLS + FIRST_BET_AT] ?? 0;
  }

  lastBetAt(account: number): number {
    return this.#cells[account * CELLS + LAST_BET_AT] ?? 0;
  }

  add(account: number, time: number, more: Figures): void {
    if (this.firstBetAt(account) === 0) this.#open(account);
    const [cells, at] = [this.#cells, account * CELLS];
    cells[at]! += more.bets;
    cells[at + 1]! += more.turnover;
    cells[at + 2]! += more.settled;
    cells[at + 3]! += more.result;
    cells[at + 4]! += more.deposits;
    cells[at + 5]! += more.withdrawals;
    if (more.bets === 0) return;
    cells[at + FIRST_BET_AT] = Math.min(this.firstBetAt(account), time);
    cells[at + LAST_BET_AT] = Math.max(this.lastBetAt(account), time);
  }

  save(): Float64Array {
    const last = this.#accounts.reduce((highest, account) => Math.max(highest, account), 0);
    return this.#cells.slice(0, (last + 1) * CELLS);
  }

  /** Call it only while there are no sums. */
  resume(saved: Float64Array): this {
    this.#cells = saved.slice();
    for (let account = 1; account * CELLS < saved.length; account++)
      if (this.firstBetAt(account) !== 0) this.#accounts.push(account);
    return this;
  }

  #open(account: number): void {
    if (account * CELLS >= this.#cells.length) {
      const larger = new Float64Array(2 * account * CELLS);
      larger.set(this.#cells);
      this.#cells = larger;
    }
    this.#cells[account * CELLS + FIRST_BET_AT] = Number.POSITIVE_INFINITY;
    this.#accounts.push(account);
  }
}
