// The wagers on one match, summed by outcome: for each account, and for all of them together.

import type { Image } from "../../kernel/base/columns/image.ts";
import { SumColumn } from "../../kernel/base/columns/sum-column.ts";
import { OUTCOMES_MAX } from "../../kernel/base/units.ts";
import { MatchOwners } from "./match-owners.ts";
import type { Wager } from "./wagers.ts";

/** A row is the sum of an account's wagers on one outcome. It links to the account's row before, and to everybody's sum. */
const [NEXT, OF_ALL, WIN, STAKE, COST, WIDTH] = [0, 1, 2, 3, 4, 5];
const NO_ROW = 0;
/** No account has this number. */
export const EVERYBODY = -1;

type Sum = { -readonly [Field in keyof Wager]-?: number };

export class MatchWagers {
  /** The house loses at most this much on the match. It spares most bets the exact count, and decides nothing else. */
  worstAtMost = 0;
  readonly owners = new MatchOwners();
  /** Each leg of a multiple may need a row, so a row takes only 20 bytes until there are cash-outs or results. */
  readonly #rows = new SumColumn();
  readonly #gains = new SumColumn();
  readonly #luck = new SumColumn();
  #count = 0;
  readonly #ofAll: Sum[] = [];
  /** Each outcome's place in `#ofAll`. */
  readonly #places = new Map<number, number>();

  /** Adds a wager, or with a sign of −1 takes it out. */
  count(account: number, { game, position, win, stake, cost, gain, luck = 0 }: Wager, sign: 1 | -1): void {
    const place = this.#placeOf(game, position);
    const row = this.#rowOf(account, place);
    this.#rows.add(row * WIDTH + WIN, sign * win);
    this.#rows.add(row * WIDTH + STAKE, sign * stake);
    this.#rows.add(row * WIDTH + COST, sign * cost);
    this.#gains.add(row, sign * gain);
    this.#luck.add(row, sign * luck);
    const all = this.#ofAll[place]!;
    all.win += sign * win;
    all.stake += sign * stake;
    all.cost += sign * cost;
    all.gain += sign * gain;
    all.luck += sign * luck;
    this.worstAtMost += Math.max(0, sign * win, 0 - sign * stake) + Math.max(0, sign * gain);
  }

  /** Lists the sums, newest first. @param owner an account, or `EVERYBODY` */
  of(owner: number): Wager[] {
    if (owner === EVERYBODY) return this.#ofAll.map((sum) => ({ ...sum })).toReversed();
    const wagers: Wager[] = [];
    for (let row = this.owners.newestOf(owner); row !== NO_ROW; row = this.#read(row, NEXT)) {
      const { game, position } = this.#ofAll[this.#read(row, OF_ALL)]!;
      wagers.push({
        game,
        position,
        win: this.#read(row, WIN),
        stake: this.#read(row, STAKE),
        cost: this.#read(row, COST),
        gain: this.#gains.get(row),
        luck: this.#luck.get(row),
      });
    }
    return wagers;
  }

  /** What the accounts gain if all their wagers win, and what they have put on. Markets with a result count too. */
  atMost(accounts: readonly number[]): { readonly win: number; readonly cost: number } {
    let win = 0;
    let cost = 0;
    for (const account of accounts) {
      for (let row = this.owners.newestOf(account); row !== NO_ROW; row = this.#read(row, NEXT)) {
        win += this.#read(row, WIN) + Math.max(0, this.#gains.get(row));
        cost += this.#read(row, COST);
      }
    }
    return { win, cost };
  }

  transfer(image: Image): void {
    image.all(this.owners, this.#rows, this.#gains, this.#luck);
    this.#count = image.value(this.#count);
    const sums = image.value(this.#ofAll);
    if (!image.isLoading) return;
    for (const sum of sums) Object.assign(this.#ofAll[this.#placeOf(sum.game, sum.position)]!, sum);
    this.worstAtMost = Number.POSITIVE_INFINITY;
  }

  #read(row: number, field: number): number {
    return this.#rows.get(row * WIDTH + field);
  }

  #placeOf(game: number, position: number): number {
    const outcome = game * OUTCOMES_MAX + position;
    const known = this.#places.get(outcome);
    if (known !== undefined) return known;
    this.#places.set(outcome, this.#ofAll.length);
    return this.#ofAll.push({ game, position, win: 0, stake: 0, cost: 0, gain: 0, luck: 0 }) - 1;
  }

  #rowOf(account: number, place: number): number {
    const newest = this.owners.newestOf(account);
    for (let row = newest; row !== NO_ROW; row = this.#read(row, NEXT))
      if (this.#read(row, OF_ALL) === place) return row;
    const row = ++this.#count;
    this.#rows.add(row * WIDTH + NEXT, newest);
    this.#rows.add(row * WIDTH + OF_ALL, place);
    this.owners.setNewest(account, row);
    return row;
  }
}
