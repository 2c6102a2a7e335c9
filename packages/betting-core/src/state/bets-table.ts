// Bets, one row of 64 bytes each. The row is also the ledger row of the stake and the record of the request. It never
// changes: a bet's status follows from its game's result.
//
//   word 0 account   1 game   2 odds   3 stake   4 balance after   5 log time   6 ledger row   7 the account's row before
//   8 the game's bet before   9 log index   10 to 12 hash of the request
//   13 upper bytes of 6, 7, 8 and 9   14 upper bits of 4, with its sign
//   15 upper byte of 3, outcome, a bit for whether 10 to 12 are there, upper 15 bits of 5

import { FixedColumn } from "../columns/fixed-column.ts";
import { PAGE_MASK } from "../columns/page.ts";
import { BetParts } from "../digest/bet-parts.ts";
import { DigestSum } from "../digest/digest-sum.ts";
import type { Hasher } from "../digest/hasher.ts";
import type { RequestHash } from "../requests/hash-request.ts";
import type { LedgerTable } from "./ledger-table.ts";
import { TAG } from "./tags.ts";

export const BET_WORDS = 16;
const UPPER = 0x1_0000_0000;
const KEYED = 1 << 16;

/** A field of all rows. */
export interface Field {
  get(row: number): number;
}

/** A field that a restore can set. */
export interface RestoredField extends Field {
  /** The field must still be 0. Used to restore snapshots up to format 9. */
  set(row: number, value: number): void;
}

export class BetsTable {
  readonly rows = new FixedColumn(Int32Array);
  readonly account = new BetField(this.rows, 0);
  readonly game = new BetField(this.rows, 1);
  readonly odds = new BetField(this.rows, 2);
  readonly stake = new BetField(this.rows, 3, 15, 0, 8);
  /** The account's balance after the stake. Below 0 only where the bet replaces another one. */
  readonly balance = new BetField(this.rows, 4, 14, 0, 32);
  readonly at = new BetField(this.rows, 5, 15, 17, 15);
  /** Ledger row of the stake. */
  readonly posting = new BetField(this.rows, 6, 13, 0, 8);
  /** The account's ledger row before. */
  readonly previous = new BetField(this.rows, 7, 13, 8, 8);
  /** Earlier bet on the same game, 0 for none: newest first without scanning others. */
  readonly previousOfGame = new BetField(this.rows, 8, 13, 16, 8);
  readonly index = new BetField(this.rows, 9, 13, 24, 8);
  readonly outcome: RestoredField = {
    get: (bet) => (this.#word(bet, 15) >>> 8) & 0xff,
    set: (bet, value) => {
      const place = (bet * BET_WORDS + 15) & PAGE_MASK;
      const words = this.rows.writable(bet * BET_WORDS);
      words[place] = (words[place] as number) | (value << 8);
    },
  };
  readonly digest = new DigestSum();
  /** The digest of version 1. */
  parts: BetParts | undefined;
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** How many came with a key. */
  keyed = 0;

  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
    this.parts = new BetParts(hasher);
  }

  /** @param request undefined if it has no key */
  append(
    account: number,
    game: number,
    outcome: number,
    stake: number,
    odds: number,
    balance: number,
    posting: number,
    previous: number,
    previousOfGame: number,
    at: number,
    index: number,
    request: RequestHash | undefined,
  ): number {
    const bet = ++this.count;
    const words = this.rows.writable(bet * BET_WORDS);
    const row = (bet * BET_WORDS) & PAGE_MASK;
    words[row] = account;
    words[row + 1] = game;
    words[row + 2] = odds;
    words[row + 3] = stake;
    words[row + 4] = balance;
    words[row + 5] = at;
    words[row + 6] = posting;
    words[row + 7] = previous;
    words[row + 8] = previousOfGame;
    words[row + 9] = index;
    words[row + 13] =
      (posting / UPPER) |
      ((previous / UPPER) << 8) |
      ((previousOfGame / UPPER) << 16) |
      ((index / UPPER) << 24);
    words[row + 14] = Math.floor(balance / UPPER);
    words[row + 15] = (stake / UPPER) | (outcome << 8) | ((at / UPPER) << 17);
    if (request !== undefined) this.#putRequest(words, row, request);
    this.digest.add(this.#hasher.row(TAG.betRow, bet, words, row, BET_WORDS));
    this.parts?.add(this, bet);
    return bet;
  }

  /** Stores the hash of the bet's request. */
  setRequest(bet: number, request: RequestHash): void {
    this.#putRequest(this.rows.writable(bet * BET_WORDS), (bet * BET_WORDS) & PAGE_MASK, request);
  }

  #putRequest(words: Int32Array, row: number, { low, high, fingerprint }: RequestHash): void {
    words[row + 10] = low;
    words[row + 11] = high;
    words[row + 12] = fingerprint;
    words[row + 15] = (words[row + 15] as number) | KEYED;
    this.keyed++;
  }

  /** Visits a bet and all earlier bets of its game, newest first. It reads each row once, for passes over large games. */
  eachOfGame(
    newest: number,
    visit: (bet: number, position: number, stake: number, odds: number) => void,
  ): void {
    for (let bet = newest; bet !== 0; ) {
      const words = this.rows.readable(bet * BET_WORDS);
      const row = (bet * BET_WORDS) & PAGE_MASK;
      const last = words[row + 15] as number;
      visit(
        bet,
        (last >>> 8) & 0xff,
        (last & 0xff) * UPPER + ((words[row + 3] as number) >>> 0),
        words[row + 2] as number,
      );
      const upper = ((words[row + 13] as number) >>> 16) & 0xff;
      bet = (words[row + 8] as number) >>> 0;
      if (upper > 0) bet += upper * UPPER;
    }
  }

  isKeyed(bet: number): boolean {
    return (this.#word(bet, 15) & KEYED) !== 0;
  }

  /** The bet must have a key. */
  requestOf(bet: number): RequestHash {
    return { low: this.#word(bet, 10), high: this.#word(bet, 11), fingerprint: this.#word(bet, 12) };
  }

  /** Finds out which ledger rows are stakes, and how many requests there are. */
  reindex({ stakes }: LedgerTable): void {
    for (let bet = 1; bet <= this.count; bet++) {
      stakes.add(this.posting.get(bet));
      if (this.isKeyed(bet)) this.keyed++;
    }
  }

  rehash(): void {
    this.digest.reset();
    this.parts?.reset();
    for (let bet = 1; bet <= this.count; bet++) {
      this.digest.add(this.#hash(bet));
      this.parts?.add(this, bet);
    }
  }

  #hash(bet: number): Hasher {
    const words = this.rows.readable(bet * BET_WORDS);
    return this.#hasher.row(TAG.betRow, bet, words, (bet * BET_WORDS) & PAGE_MASK, BET_WORDS);
  }

  #word(bet: number, word: number): number {
    return this.rows.readable(bet * BET_WORDS)[((bet * BET_WORDS) & PAGE_MASK) + word] as number;
  }
}

/** A field that takes one word of the row, and optionally upper bits in another. */
class BetField implements RestoredField {
  readonly #rows: FixedColumn<Int32Array>;
  readonly #word: number;
  readonly #upper: number;
  readonly #shift: number;
  readonly #mask: number;

  constructor(rows: FixedColumn<Int32Array>, word: number, upper = word, shift = 0, bits = 0) {
    this.#rows = rows;
    this.#word = word;
    this.#upper = upper;
    this.#shift = shift;
    this.#mask = bits === 32 ? -1 : (1 << bits) - 1;
  }

  get(bet: number): number {
    const words = this.#rows.readable(bet * BET_WORDS);
    const row = (bet * BET_WORDS) & PAGE_MASK;
    const upper = ((words[row + this.#upper] as number) >> this.#shift) & this.#mask;
    return upper * UPPER + ((words[row + this.#word] as number) >>> 0);
  }

  set(bet: number, value: number): void {
    const words = this.#rows.writable(bet * BET_WORDS);
    const row = (bet * BET_WORDS) & PAGE_MASK;
    words[row + this.#word] = (words[row + this.#word] as number) | value;
    const upper = row + this.#upper;
    words[upper] = (words[upper] as number) | (((value / UPPER) & this.#mask) << this.#shift);
  }
}
