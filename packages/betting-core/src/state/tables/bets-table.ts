// Bets, one row of 64 bytes each. The row is also the ledger row of the stake and the record of the request. It never
// changes: a bet's status follows from its game's result.
//
//   word 0 account   1 game   2 odds   3 stake   4 balance after   5 log time   6 ledger row   7 the account's row before
//   8 the game's bet before   9 log index   10 to 12 hash of the request
//   13 upper bytes of 6, 7, 8 and 9   14 upper bits of 4, with its sign
//   15 upper byte of 3, outcome, a bit for whether 10 to 12 are there, upper 15 bits of 5

import type { KeptBets } from "../archive/kept-bets.ts";
import { BET_WORDS, BetRows, placeInPage } from "../../base/columns/bet-rows.ts";
import { dropPages } from "../../base/columns/page.ts";
import { BetParts } from "./bet-parts.ts";
import { DigestSum } from "../../base/hash/digest-sum.ts";
import type { Hasher } from "../../base/hash/hasher.ts";
import type { RequestHash } from "../requests/hash-request.ts";
import type { LedgerTable } from "./ledger-table.ts";
import { TAG } from "../../base/tags.ts";

const UPPER = 0x1_0000_0000;
const KEYED = 1 << 16;
const NO_BET = new Int32Array(BET_WORDS);

/** Takes a bet whose row is in `words` from `at` on. */
export type RowVisitor = (bet: number, words: Int32Array, at: number) => void;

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
  readonly rows = new BetRows();
  readonly account = new BetField(this, 0);
  readonly game = new BetField(this, 1);
  readonly odds = new BetField(this, 2);
  readonly stake = new BetField(this, 3, 15, 0, 8);
  /** The account's balance after the stake. Below 0 only where the bet replaces another one. */
  readonly balance = new BetField(this, 4, 14, 0, 32);
  readonly at = new BetField(this, 5, 15, 17, 15);
  /** Ledger row of the stake. */
  readonly posting = new BetField(this, 6, 13, 0, 8);
  /** The account's ledger row before. */
  readonly previous = new BetField(this, 7, 13, 8, 8);
  /** Earlier bet on the same game, 0 for none: newest first without scanning others. */
  readonly previousOfGame = new BetField(this, 8, 13, 16, 8);
  readonly index = new BetField(this, 9, 13, 24, 8);
  readonly outcome: RestoredField = {
    get: (bet) => positionIn(this.wordsOf(bet), this.placeOf(bet)),
    set: (bet, value) => {
      const place = placeInPage(bet) + 15;
      const words = this.rows.pageFor(bet);
      words[place] = (words[place] as number) | (value << 8);
    },
  };
  readonly digest = new DigestSum();
  /** The digest of version 1. */
  parts: BetParts | undefined;
  /** Newest row; rows are 1 … count. */
  count = 0;
  /** Bets before this one are not in `rows`: they are kept or in files. */
  first = 0;
  /** How many came with a key. Only version 1 reads it. */
  keyed = 0;

  readonly #hasher: Hasher;
  readonly #readOld: (bet: number) => Int32Array;
  /** The old bet that was read last, because callers ask for one field after another. */
  #oldBet = 0;
  #oldWords: Int32Array = NO_BET;

  /** @param readOld gives the words of a bet before `first` */
  constructor(hasher: Hasher, readOld: (bet: number) => Int32Array) {
    this.#hasher = hasher;
    this.#readOld = readOld;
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
    const words = this.rows.pageFor(bet);
    const row = placeInPage(bet);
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
    this.digest.add(this.hashOf(bet, words, row));
    this.parts?.add(this, bet);
    return bet;
  }

  /** Stores the hash of the bet's request. Used to restore snapshots up to format 9. */
  setRequest(bet: number, request: RequestHash): void {
    this.#putRequest(this.rows.pageFor(bet), placeInPage(bet), request);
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
      const words = this.wordsOf(bet);
      const row = this.placeOf(bet);
      visit(bet, positionIn(words, row), stakeIn(words, row), oddsIn(words, row));
      const upper = ((words[row + 13] as number) >>> 16) & 0xff;
      bet = (words[row + 8] as number) >>> 0;
      if (upper > 0) bet += upper * UPPER;
    }
  }

  /** Visits the bets in `rows` up to that one, oldest first. */
  eachYoung(last: number, visit: RowVisitor): void {
    for (let bet = Math.max(1, this.first); bet <= last; ) {
      const words = this.wordsOf(bet);
      for (let at = this.placeOf(bet); at < words.length && bet <= last; at += BET_WORDS)
        visit(bet++, words, at);
    }
  }

  /** The words that have the bet's row, from `placeOf` on. */
  wordsOf(bet: number): Int32Array {
    if (bet >= this.first) return this.rows.pageWith(bet);
    if (bet !== this.#oldBet) {
      this.#oldWords = bet === 0 ? NO_BET : this.#readOld(bet);
      this.#oldBet = bet;
    }
    return this.#oldWords;
  }

  placeOf(bet: number): number {
    return bet >= this.first ? placeInPage(bet) : 0;
  }

  /** The caller takes care of the digest. */
  dropUpTo(bet: number): void {
    dropPages([this.rows], this.first, bet + 1);
    this.startAfter(bet);
  }

  startAfter(bet: number): void {
    this.first = bet === 0 ? 0 : bet + 1;
    this.#oldBet = 0;
    this.#oldWords = NO_BET;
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
    this.eachYoung(this.count, (_bet, words, at) => {
      stakes.add(((words[at + 13] as number) & 0xff) * UPPER + ((words[at + 6] as number) >>> 0));
      if (((words[at + 15] as number) & KEYED) !== 0) this.keyed++;
    });
  }

  rehash(kept: KeptBets): void {
    this.digest.reset();
    this.parts?.reset();
    const add = (bet: number, words: Int32Array, at: number): void => {
      this.digest.add(this.hashOf(bet, words, at));
      this.parts?.add(this, bet);
    };
    for (const game of kept.games()) kept.each(game, add);
    this.eachYoung(this.count, add);
  }

  /** @param words has the row from `at` on */
  hashOf(bet: number, words: Int32Array, at: number): Hasher {
    return this.#hasher.row(TAG.betRow, bet, words, at, BET_WORDS);
  }

  #word(bet: number, word: number): number {
    return this.wordsOf(bet)[this.placeOf(bet) + word] as number;
  }
}

/** The game of the row that is in `words` from `at` on. */
export function gameIn(words: Int32Array, at: number): number {
  return words[at + 1] as number;
}

export function positionIn(words: Int32Array, at: number): number {
  return ((words[at + 15] as number) >>> 8) & 0xff;
}

export function stakeIn(words: Int32Array, at: number): number {
  return ((words[at + 15] as number) & 0xff) * UPPER + ((words[at + 3] as number) >>> 0);
}

export function oddsIn(words: Int32Array, at: number): number {
  return words[at + 2] as number;
}

/** The hash of the request in a row; undefined if it came without a key. */
export function requestIn(words: Int32Array, at: number): Omit<RequestHash, "fingerprint"> | undefined {
  const isKeyed = ((words[at + 15] as number) & KEYED) !== 0;
  return isKeyed ? { low: words[at + 10] as number, high: words[at + 11] as number } : undefined;
}

/** A field that takes one word of the row, and optionally upper bits in another. */
class BetField implements RestoredField {
  readonly #bets: BetsTable;
  readonly #word: number;
  readonly #upper: number;
  readonly #shift: number;
  readonly #mask: number;

  constructor(bets: BetsTable, word: number, upper = word, shift = 0, bits = 0) {
    this.#bets = bets;
    this.#word = word;
    this.#upper = upper;
    this.#shift = shift;
    this.#mask = bits === 32 ? -1 : (1 << bits) - 1;
  }

  get(bet: number): number {
    const words = this.#bets.wordsOf(bet);
    const row = this.#bets.placeOf(bet);
    const upper = ((words[row + this.#upper] as number) >> this.#shift) & this.#mask;
    return upper * UPPER + ((words[row + this.#word] as number) >>> 0);
  }

  set(bet: number, value: number): void {
    const words = this.#bets.rows.pageFor(bet);
    const row = placeInPage(bet);
    words[row + this.#word] = (words[row + this.#word] as number) | value;
    const upper = row + this.#upper;
    words[upper] = (words[upper] as number) | (((value / UPPER) & this.#mask) << this.#shift);
  }
}
