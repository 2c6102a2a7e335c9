// The wagers on one match, summed by outcome: for each account, and for all of them together.

import { OUTCOMES_MAX } from "../../base/units.ts";
import { MatchOwners } from "./match-owners.ts";
import type { Wager } from "./wagers.ts";

/** A row is the sum of an owner's wagers on one outcome. It links to the owner's row before, and to everybody's on that outcome. */
const [NEXT, OUTCOME, OF_ALL, WIN, STAKE, COST, GAIN, WIDTH] = [0, 1, 2, 3, 4, 5, 6, 7];
const NO_ROW = 0;
/** No account has this number. */
export const EVERYBODY = -1;

export class MatchWagers {
  /** The house loses at most this much on the match. It spares most bets the exact count, and decides nothing else. */
  worstAtMost = 0;
  readonly owners = new MatchOwners();
  /** Plain numbers take a fifth of the memory that objects would, and a bet allocates nothing. */
  #rows = new Float64Array(8 * WIDTH);
  #length = WIDTH;
  #newestOfAll = NO_ROW;
  readonly #ofAll = new Map<number, number>();

  /** Adds a wager, or with a sign of −1 takes it out. */
  count(account: number, wager: Wager, sign: 1 | -1): void {
    const { win, stake, cost, gain } = wager;
    const newest = this.owners.newestOf(account);
    const row = this.#rowOf(newest, wager.game * OUTCOMES_MAX + wager.position);
    this.#add(row, wager, sign);
    this.#add(this.#rows[row + OF_ALL]!, wager, sign);
    this.owners.add(account, Math.max(newest, row), sign * (win + Math.max(0, gain)), sign * cost);
    this.worstAtMost += Math.max(0, sign * win, 0 - sign * stake) + Math.max(0, sign * gain);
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

  #newestOf(owner: number): number {
    return owner === EVERYBODY ? this.#newestOfAll : this.owners.newestOf(owner);
  }

  #add(row: number, { win, stake, cost, gain }: Wager, sign: 1 | -1): void {
    const rows = this.#rows;
    rows[row + WIN]! += sign * win;
    rows[row + STAKE]! += sign * stake;
    rows[row + COST]! += sign * cost;
    rows[row + GAIN]! += sign * gain;
  }

  #rowOf(newest: number, outcome: number): number {
    for (let row = newest; row !== NO_ROW; row = this.#rows[row + NEXT]!)
      if (this.#rows[row + OUTCOME] === outcome) return row;
    let ofAll = this.#ofAll.get(outcome);
    if (ofAll === undefined) {
      ofAll = this.#newestOfAll = this.#newRow(this.#newestOfAll, outcome, NO_ROW);
      this.#ofAll.set(outcome, ofAll);
    }
    return this.#newRow(newest, outcome, ofAll);
  }

  #newRow(next: number, outcome: number, ofAll: number): number {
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
    return row;
  }
}
