// Bets that left their game one by one: voided, or cashed out. They leave memory with their game.

import type { ArchivedGame } from "../archive/archived-game.ts";
import { DigestSum } from "../../base/hash/digest-sum.ts";
import type { Hasher } from "../../base/hash/hasher.ts";
import { TAG } from "../../base/tags.ts";

export interface DepartureRecord {
  readonly bet: number;
  readonly game: number;
  /** The log index and time of the entry that voided or sold the bet. */
  readonly index: number;
  readonly at: number;
  /** Whether an admin forced the void although the game could then lose more than its margin. */
  readonly forced: boolean;
  /** A sold bet has this. A void bet has not, and is in none of the game's sums. */
  readonly cashOut?: CashOutRecord;
  /** This is set if the bet was voided after the result. */
  readonly late?: true;
  /** If the stake was placed again at other odds, this is the new bet. */
  readonly replacedBy?: number;
  /** From version 3 on, a replacement counts at the time of the bet that the customer made. This is that bet. */
  readonly original?: number;
  /** What the customer is told about the void. */
  readonly reason?: string;
}

/** What a bet was cashed out for; see features/bets/hedge.ts. */
export interface CashOutRecord {
  readonly price: number;
  /** The stakes of the hedge, by position. */
  readonly hedge: readonly number[];
}

/** Finds a game in the archive; undefined if it is in memory. */
export interface ArchivedGames {
  ofBet(bet: number): ArchivedGame | undefined;
  ofGame(game: number): ArchivedGame | undefined;
}

export class DeparturesTable {
  readonly digest = new DigestSum();

  /** This map and the lists of `#byGame` have the oldest departure first. */
  readonly #byBet = new Map<number, DepartureRecord>();
  readonly #byGame = new Map<number, DepartureRecord[]>();
  readonly #byReplacement = new Map<number, number>();
  readonly #hasher: Hasher;
  readonly #archived: ArchivedGames;

  constructor(hasher: Hasher, archived: ArchivedGames) {
    this.#hasher = hasher;
    this.#archived = archived;
  }

  /** How many departures are in memory. */
  get count(): number {
    return this.#byBet.size;
  }

  /** Returns the departures that are in memory. */
  all(): DepartureRecord[] {
    return [...this.#byBet.values()];
  }

  append(record: DepartureRecord): void {
    this.restore(record);
    this.digest.add(this.#hash(record));
  }

  restore(record: DepartureRecord): void {
    this.#byBet.set(record.bet, record);
    if (record.replacedBy !== undefined) this.#byReplacement.set(record.replacedBy, record.bet);
    const others = this.#byGame.get(record.game);
    if (others === undefined) this.#byGame.set(record.game, [record]);
    else others.push(record);
  }

  drop(game: number): void {
    for (const record of this.#byGame.get(game) ?? []) {
      this.digest.remove(this.#hash(record));
      this.#byBet.delete(record.bet);
      this.#byReplacement.delete(record.replacedBy ?? 0);
    }
    this.#byGame.delete(game);
  }

  has(bet: number): boolean {
    const records = this.#archived.ofBet(bet)?.byBet ?? this.#byBet;
    return records.size > 0 && records.has(bet);
  }

  /** Returns the departure of a bet, which must have one. */
  of(bet: number): DepartureRecord {
    return (this.#archived.ofBet(bet)?.byBet ?? this.#byBet).get(bet) as DepartureRecord;
  }

  /** The bet that this one replaces, if any. */
  replaced(bet: number): number | undefined {
    const replaced = this.#archived.ofBet(bet)?.byReplacement ?? this.#byReplacement;
    return replaced.size === 0 ? undefined : replaced.get(bet);
  }

  /**
   * Returns the bet that the customer made, if this one replaced it in a book of version 3. Otherwise it returns this
   * one.
   */
  originalOf(bet: number): number {
    const replaced = this.replaced(bet);
    return replaced === undefined ? bet : (this.of(replaced).original ?? bet);
  }

  /** Follows the replacements of version 3 from this bet to the newest one. */
  successorOf(bet: number): number {
    let newest = bet;
    while (this.has(newest) && this.of(newest).original !== undefined)
      newest = this.of(newest).replacedBy as number;
    return newest;
  }

  /** Returns the departures of a game, oldest first. */
  ofGame(game: number): readonly DepartureRecord[] {
    return this.#byGame.get(game) ?? this.#archived.ofGame(game)?.departures ?? [];
  }

  /** Whether some result may cost more than the margin: a void was forced, or tested against one result only. */
  wasForced(game: number): boolean {
    return this.ofGame(game).some(({ forced, late }) => forced || late === true);
  }

  rehash(): void {
    this.digest.reset();
    for (const record of this.#byBet.values()) this.digest.add(this.#hash(record));
  }

  #hash({
    bet,
    game,
    index,
    at,
    forced,
    cashOut,
    late,
    replacedBy,
    original,
    reason,
  }: DepartureRecord): Hasher {
    const { values } = this.#hasher;
    values[0] = bet;
    values[1] = game;
    values[2] = index;
    values[3] = at;
    values[4] = (forced ? 1 : 0) + (late === true ? 2 : 0) + (replacedBy ?? 0) * 4;
    if ((original ?? reason) !== undefined) {
      const { low, high } = this.#hasher.numbers(TAG.departure, 5);
      return this.#hasher
        .start(low)
        .word(high)
        .integer(original ?? 0)
        .text(reason ?? "")
        .finish();
    }
    if (cashOut === undefined) return this.#hasher.numbers(TAG.departure, 5);
    const hasher = this.#hasher.start(TAG.departure).word(bet).word(game).integer(index).integer(at);
    hasher.integer(cashOut.price);
    for (const stake of cashOut.hedge) hasher.integer(stake);
    return hasher.finish();
  }
}
