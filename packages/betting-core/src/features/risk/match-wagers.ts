// The wagers on one match, summed by outcome: for each account, and for all of them together.

import { OUTCOMES_MAX } from "../../kernel/base/units.ts";
import { MatchOwners } from "./match-owners.ts";
import type { Wager } from "./wagers.ts";

/** A row is the sum of an owner's wagers on one outcome. It links to the owner's row before, and to everybody's on that outcome. */
const [NEXT, OUTCOME, OF_ALL, WIN, STAKE, COST, GAIN, LUCK, WIDTH] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
/** Only the first page grows by copying, so no bet has to copy the rows of a large match. */
const PAGE_BITS = 15;
const PAGE = 1 << PAGE_BITS;
const IN_PAGE = PAGE - 1;
const NO_ROW = 0;
/** No account has this number. */
export const EVERYBODY = -1;

export class MatchWagers {
  /** The house loses at most this much on the match. It spares most bets the exact count, and decides nothing else. */
  worstAtMost = 0;
  readonly owners = new MatchOwners();
  /** Plain numbers take a fifth of the memory that objects would, and a bet allocates nothing. */
  readonly #pages = [new Float64Array(8 * WIDTH)];
  #length = WIDTH;
  #newestOfAll = NO_ROW;
  readonly #ofAll = new Map<number, number>();

  /** Adds a wager, or with a sign of −1 takes it out. */
  count(account: number, wager: Wager, sign: 1 | -1): void {
    const { win, stake, cost, gain } = wager;
    const newest = this.owners.newestOf(account);
    const row = this.#rowOf(newest, wager.game * OUTCOMES_MAX + wager.position);
    this.#add(row, wager, sign);
    this.#add(this.#read(row, OF_ALL), wager, sign);
    this.owners.add(account, Math.max(newest, row), sign * (win + Math.max(0, gain)), sign * cost);
    this.worstAtMost += Math.max(0, sign * win, 0 - sign * stake) + Math.max(0, sign * gain);
  }

  /** @param owner an account, or `EVERYBODY` */
  of(owner: number): Wager[] {
    const wagers: Wager[] = [];
    for (let row = this.#newestOf(owner); row !== NO_ROW; row = this.#read(row, NEXT)) {
      const outcome = this.#read(row, OUTCOME);
      wagers.push({
        game: Math.floor(outcome / OUTCOMES_MAX),
        position: outcome % OUTCOMES_MAX,
        win: this.#read(row, WIN),
        stake: this.#read(row, STAKE),
        cost: this.#read(row, COST),
        gain: this.#read(row, GAIN),
        luck: this.#read(row, LUCK),
      });
    }
    return wagers;
  }

  #newestOf(owner: number): number {
    return owner === EVERYBODY ? this.#newestOfAll : this.owners.newestOf(owner);
  }

  #add(row: number, { win, stake, cost, gain, luck = 0 }: Wager, sign: 1 | -1): void {
    const page = this.#pageOf(row);
    const at = row & IN_PAGE;
    page[at + WIN]! += sign * win;
    page[at + STAKE]! += sign * stake;
    page[at + COST]! += sign * cost;
    page[at + GAIN]! += sign * gain;
    page[at + LUCK]! += sign * luck;
  }

  #read(row: number, field: number): number {
    return this.#pageOf(row)[(row & IN_PAGE) + field]!;
  }

  #pageOf(row: number): Float64Array {
    return this.#pages[row >>> PAGE_BITS]!;
  }

  #rowOf(newest: number, outcome: number): number {
    for (let row = newest; row !== NO_ROW; row = this.#read(row, NEXT))
      if (this.#read(row, OUTCOME) === outcome) return row;
    let ofAll = this.#ofAll.get(outcome);
    if (ofAll === undefined) {
      ofAll = this.#newestOfAll = this.#newRow(this.#newestOfAll, outcome, NO_ROW);
      this.#ofAll.set(outcome, ofAll);
    }
    return this.#newRow(newest, outcome, ofAll);
  }

  #newRow(next: number, outcome: number, ofAll: number): number {
    const row = this.#length;
    const first = this.#pages[0]!;
    if ((row & IN_PAGE) === 0) this.#pages.push(new Float64Array(PAGE));
    else if (row === first.length) (this.#pages[0] = new Float64Array(2 * row)).set(first);
    this.#length += WIDTH;
    const page = this.#pageOf(row);
    const at = row & IN_PAGE;
    page[at + NEXT] = next;
    page[at + OUTCOME] = outcome;
    page[at + OF_ALL] = ofAll;
    return row;
  }
}
