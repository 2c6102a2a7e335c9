// Bets that left their game one by one: voided, or cashed out. Append only.

import { ObjectColumn } from "../columns/object-column.ts";
import { DigestSum } from "../digest/digest-sum.ts";
import type { Hasher } from "../digest/hasher.ts";
import { TAG } from "./tags.ts";

export interface DepartureRecord {
  readonly bet: number;
  readonly game: number;
  /** Log index and time of the entry by which it left. */
  readonly index: number;
  readonly at: number;
  /** Whether the game's margin was overridden by it. */
  readonly forced: boolean;
  /** Absent for a void bet, which is in none of the game's sums. */
  readonly cashOut?: CashOutRecord;
  /** It was voided after the result. */
  readonly late?: true;
  /** The bet that took its stake again at other odds. */
  readonly replacedBy?: number;
}

/** What a bet was cashed out for; see bets/hedge.ts. */
export interface CashOutRecord {
  readonly price: number;
  /** The stakes of the hedge, by position. */
  readonly hedge: readonly number[];
}

export class DeparturesTable {
  readonly records = new ObjectColumn<DepartureRecord>();
  readonly digest = new DigestSum();
  /** Newest row; rows are 1 … count. */
  count = 0;

  /** Indexes of the records: by bet, and by game, oldest first. */
  readonly #byBet = new Map<number, DepartureRecord>();
  readonly #byGame = new Map<number, DepartureRecord[]>();
  readonly #byReplacement = new Map<number, number>();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  append(record: DepartureRecord): void {
    this.restore(record);
    this.digest.add(this.#hash(record));
  }

  restore(record: DepartureRecord): void {
    this.records.set(++this.count, record);
    this.#byBet.set(record.bet, record);
    if (record.replacedBy !== undefined) this.#byReplacement.set(record.replacedBy, record.bet);
    const others = this.#byGame.get(record.game);
    if (others === undefined) this.#byGame.set(record.game, [record]);
    else others.push(record);
  }

  has(bet: number): boolean {
    return this.count > 0 && this.#byBet.has(bet);
  }

  /** The bet must have left its game. */
  of(bet: number): DepartureRecord {
    return this.#byBet.get(bet) as DepartureRecord;
  }

  /** The bet that this one replaces, if any. */
  replaced(bet: number): number | undefined {
    return this.#byReplacement.get(bet);
  }

  /** Oldest first. */
  ofGame(game: number): readonly DepartureRecord[] {
    return this.#byGame.get(game) ?? [];
  }

  /** Whether some result may cost more than the margin: a void was forced, or tested against one result only. */
  wasForced(game: number): boolean {
    return this.ofGame(game).some(({ forced, late }) => forced || late === true);
  }

  rehash(): void {
    this.digest.reset();
    for (let row = 1; row <= this.count; row++)
      this.digest.add(this.#hash(this.records.get(row) as DepartureRecord));
  }

  #hash({ bet, game, index, at, forced, cashOut, late, replacedBy }: DepartureRecord): Hasher {
    const { values } = this.#hasher;
    values[0] = bet;
    values[1] = game;
    values[2] = index;
    values[3] = at;
    values[4] = (forced ? 1 : 0) + (late === true ? 2 : 0) + (replacedBy ?? 0) * 4;
    if (cashOut === undefined) return this.#hasher.numbers(TAG.departure, 5);
    const hasher = this.#hasher.start(TAG.departure).word(bet).word(game).integer(index).integer(at);
    hasher.integer(cashOut.price);
    for (const stake of cashOut.hedge) hasher.integer(stake);
    return hasher.finish();
  }
}
