// The wagers on one match, summed by outcome: for each account, and for all of them together.

import { OUTCOMES_MAX } from "../../base/units.ts";
import type { Wager } from "./wagers.ts";

/** A row is the sum of an owner's wagers on one outcome. It links to his row before, and to everybody's on that outcome. */
const [NEXT, OUTCOME, OF_ALL, WIN, STAKE, COST, GAIN, WIDTH] = [0, 1, 2, 3, 4, 5, 6, 7];
const NO_ROW = -1;
/** No account has this number. */
export const EVERYBODY = -1;

export class MatchWagers {
  /** The house loses at most this much on the match. It spares most bets the exact count, and decides nothing else. */
  worstAtMost = Number.POSITIVE_INFINITY;
  /** Plain numbers take a fifth of the memory that objects would, and a bet allocates nothing. */
  #rows = new Float64Array(8 * WIDTH);
  #length = 0;
  readonly #newest = new Map<number, number>();
  readonly #ofAll = new Map<number, number>();

  /** Adds a wager, or with a sign of −1 takes it out. */
  count(account: number, wager: Wager, sign: 1 | -1): void {
    const row = this.#rowOf(account, wager.game * OUTCOMES_MAX + wager.position);
    this.#add(row, wager, sign);
    this.#add(this.#rows[row + OF_ALL]!, wager, sign);
    this.worstAtMost +=
      sign === 1 ? wager.win + Math.max(0, wager.gain) : wager.stake - Math.min(0, wager.gain);
  }

  /** What the account would gain if all its wagers won, also those on markets that have a result. */
  winAtMost(account: number): number {
    const rows = this.#rows;
    let sum = 0;
    for (let row = this.#newestOf(account); row !== NO_ROW; row = rows[row + NEXT]!)
      sum += rows[row + WIN]! + Math.max(0, rows[row + GAIN]!);
    return sum;
  }

  /** What the account has put on the match, also on markets that have a result. */
  costAtMost(account: number): number {
    const rows = this.#rows;
    let sum = 0;
    for (let row = this.#newestOf(account); row !== NO_ROW; row = rows[row + NEXT]!) sum += rows[row + COST]!;
    return sum;
  }

  /** @param owner an account, or `EVERYBODY` */
  of(owner: number): Wager[] {
    const rows = this.#rows;
    const wagers: Wager[] = [];
    for (let row = this.#newestOf(owner); row !== NO_ROW; row = rows[row + NEXT]!) {
      const outcome = rows[row + OUTCOME]!;
      wagers.push({
        game: Math.floor(outcome / OUTCOMES_MAX),
        position: outcome % OUTCOMES_MAX,
        win: rows[row + WIN]!,
        stake: rows[row + STAKE]!,
        cost: rows[row + COST]!,
        gain: rows[row + GAIN]!,
      });
    }
    return wagers;
  }

  owners(): Iterable<number> {
    return this.#newest.keys();
  }

  #newestOf(owner: number): number {
    return this.#newest.get(owner) ?? NO_ROW;
  }

  #add(row: number, { win, stake, cost, gain }: Wager, sign: 1 | -1): void {
    const rows = this.#rows;
    rows[row + WIN]! += sign * win;
    rows[row + STAKE]! += sign * stake;
    rows[row + COST]! += sign * cost;
    rows[row + GAIN]! += sign * gain;
  }

  #rowOf(account: number, outcome: number): number {
    const newest = this.#newestOf(account);
    for (let row = newest; row !== NO_ROW; row = this.#rows[row + NEXT]!)
      if (this.#rows[row + OUTCOME] === outcome) return row;
    let ofAll = this.#ofAll.get(outcome);
    if (ofAll === undefined) {
      ofAll = this.#newRow(EVERYBODY, this.#newestOf(EVERYBODY), outcome, NO_ROW);
      this.#ofAll.set(outcome, ofAll);
    }
    return this.#newRow(account, newest, outcome, ofAll);
  }

  #newRow(owner: number, next: number, outcome: number, ofAll: number): number {
    const row = this.#length;
    if (row === this.#rows.length) {
      const larger = new Float64Array(2 * row);
      larger.set(this.#rows);
      this.#rows = larger;
    }
    this.#length += WIDTH;
    this.#rows[row + NEXT] = next;
    this.#rows[row + OUTCOME] = outcome;
    this.#rows[row + OF_ALL] = ofAll;
    this.#newest.set(owner, row);
    return row;
  }
}
