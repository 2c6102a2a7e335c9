// All that has happened to single bets one by one: the decisions of staff, and each time that a stake left its game by a
// void or a cash-out, or came back. bet-history.ts reads the records of a bet. They leave memory with their game.

import { canonicalJson } from "../base/canonical-json.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachOf, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import type { ArchivedGame } from "../archive/archived-game.ts";
import type { BetHistory } from "./bet-history.ts";
import { DepartureIndex } from "./departure-index.ts";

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
  /** The record of an undone sale has this in place of `cashOut`; from version 4 on. */
  readonly undoes?: CashOutRecord;
  /** This is set if the bet was voided, or its sale undone, after the result. */
  readonly late?: true;
  /** If the stake was placed again at other odds, this is the new bet. */
  readonly replacedBy?: number;
  /** From version 3 on, a replacement counts at the time of the bet that the customer made. This is that bet. */
  readonly original?: number;
  /** What the customer is told about the void. */
  readonly reason?: string;
  /** The bet was voided because it came after the real start. With `undoes`, it is restored, and that price is its stake. */
  readonly byStart?: true;
  /** From version 5 on, every move has this. Earlier ones moved the whole stake, and were decisions of staff too. */
  readonly posted?: PostedMove;
  /** Staff have voided the bet, or undone all its cash-outs so far. Such a record moves nothing; from version 5 on. */
  readonly decision?: "void" | "undoCashOuts";
}

interface PostedMove {
  /** How much of the stake stood before and after. */
  readonly before: number;
  readonly after: number;
  /** The move's first ledger row. */
  readonly row: number;
  /** The number of its cash-out, if it has one. */
  readonly cashOut?: number;
}

/** What a bet was cashed out for; see features/cash-outs/sale-offer.ts. */
export interface CashOutRecord {
  readonly price: number;
  /** The stakes of the hedge, by position. All are 0 for a bet that was sold for its worth. */
  readonly hedge: readonly number[];
}

/** Finds a game in the archive; undefined if it is in memory. */
export interface ArchivedGames {
  ofBet(bet: number): ArchivedGame | undefined;
  ofGame(game: number): ArchivedGame | undefined;
}

const NO_HISTORY: BetHistory = [];

export class DeparturesTable {
  readonly digest = new DigestSum();

  /** This set and the lists of `#byGame` have the oldest record first. */
  readonly #all = new Set<DepartureRecord>();
  readonly #byGame = new Map<number, DepartureRecord[]>();
  readonly #index = new DepartureIndex();
  readonly #hasher: Hasher;
  readonly #archived: ArchivedGames;

  constructor(hasher: Hasher, archived: ArchivedGames) {
    this.#hasher = hasher;
    this.#archived = archived;
  }

  /** How many departures are in memory. */
  get count(): number {
    return this.#all.size;
  }

  /** Returns the departures that are in memory. */
  all(): DepartureRecord[] {
    return [...this.#all];
  }

  append(record: DepartureRecord): void {
    this.restore(record);
    this.digest.add(this.#hash(record));
  }

  restore(record: DepartureRecord): void {
    this.#all.add(record);
    this.#index.add(record);
    const others = this.#byGame.get(record.game);
    if (others === undefined) this.#byGame.set(record.game, [record]);
    else others.push(record);
  }

  drop(game: number): void {
    for (const record of this.#byGame.get(game) ?? []) {
      this.digest.remove(this.#hash(record));
      this.#all.delete(record);
      this.#index.forget(record);
    }
    this.#byGame.delete(game);
  }

  /** Whether the bet is void or wholly sold now. */
  has(bet: number): boolean {
    const records = this.#indexOf(bet).byBet;
    return records.size > 0 && records.has(bet);
  }

  /** Returns the departure of a bet. Only one that `has` names has one. */
  of(bet: number): DepartureRecord {
    return this.#indexOf(bet).byBet.get(bet) as DepartureRecord;
  }

  /** Whether the bet is wholly sold now. */
  isSold(bet: number): boolean {
    return this.has(bet) && this.of(bet).cashOut !== undefined;
  }

  historyOf(bet: number): BetHistory {
    const { histories } = this.#indexOf(bet);
    return (histories.size === 0 ? undefined : histories.get(bet)) ?? NO_HISTORY;
  }

  /** The bet that this one replaces, if any. */
  replaced(bet: number): number | undefined {
    const replaced = this.#indexOf(bet).byReplacement;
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

  /** Returns the records of a game, oldest first. Those of undone sales are among them. */
  ofGame(game: number): readonly DepartureRecord[] {
    return this.#byGame.get(game) ?? this.#archived.ofGame(game)?.departures ?? [];
  }

  /** Whether some result may cost more than the margin: a void was forced, or tested against one result only. */
  wasForced(game: number): boolean {
    return this.ofGame(game).some(({ forced, late }) => forced || late === true);
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* eachOf(this.#all, (record) => this.digest.add(this.#hash(record)));
  }

  /** For a caller who knows a bet's game. In the archive, this saves reading the bet. */
  indexOfGame(game: number): DepartureIndex {
    return this.#archived.ofGame(game)?.index ?? this.#index;
  }

  #indexOf(bet: number): DepartureIndex {
    return this.#archived.ofBet(bet)?.index ?? this.#index;
  }

  #hash(record: DepartureRecord): Hasher {
    const { bet, game, index, at, forced, cashOut, undoes, late, replacedBy, original, reason, byStart } =
      record;
    if ((record.posted ?? record.decision) !== undefined)
      return this.#hasher.start(TAG.departure).text(canonicalJson(record)).finish();
    const { values } = this.#hasher;
    values[0] = bet;
    values[1] = game;
    values[2] = index;
    values[3] = at;
    values[4] = (forced ? 1 : 0) + (late === true ? 2 : 0) + (replacedBy ?? 0) * 4;
    if ((original ?? reason ?? undoes) !== undefined) {
      const { low, high } = this.#hasher.numbers(TAG.departure, 5);
      const hasher = this.#hasher.start(low).word(high);
      hasher.integer(original ?? undoes?.price ?? 0).text(reason ?? "");
      return (byStart === true ? hasher.word(1) : hasher).finish();
    }
    if (cashOut === undefined) return this.#hasher.numbers(TAG.departure, 5);
    const hasher = this.#hasher.start(TAG.departure).word(bet).word(game).integer(index).integer(at);
    hasher.integer(cashOut.price);
    for (const stake of cashOut.hedge) hasher.integer(stake);
    return hasher.finish();
  }
}
