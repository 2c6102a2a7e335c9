// The table of bets and the layout of a bet's row.
// A row has no payout. That would cost eight bytes a bet, and break the rule payout = floor(stake × odds).

import type { KeptBets } from "../archive/kept-bets.ts";
import { BET_WORDS, BetRows, placeInPage } from "../base/columns/bet-rows.ts";
import { dropPages } from "../base/columns/page.ts";
import { eachRange, type Steps } from "../base/steps.ts";
import { BetParts } from "./bet-parts.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import type { RequestHash } from "../keys/hash-request.ts";
import type { LedgerTable } from "../ledger/ledger-table.ts";
import { TAG } from "../base/tags.ts";

const UPPER = 0x1_0000_0000;
const KEYED = 1 << 16;
const ODDS_BITS = 24;
const ODDS_MASK = (1 << ODDS_BITS) - 1;
const NO_BET = new Int32Array(BET_WORDS);

/** Takes a bet whose row is in `words` from `at` on. */
export type RowVisitor = (bet: number, words: Int32Array, at: number) => void;

/** A field of all rows. */
export interface Field {
  get(row: number): number;
}

/** A field that a restore can set. */
export interface RestoredField extends Field {
  /** Sets the field, which must still be 0. Only the restore of snapshots up to format 9 calls it. */
  set(row: number, value: number): void;
}

/**
 * Stores each bet as one row of sixteen 32-bit words. The row is also the ledger row of the stake and the idempotency
 * record of the request, so a bet is written only once.
 *
 * - A bet's id is its row number. Rows are only appended and never change, so a snapshot shares their pages.
 * - A row has no status or payout. They follow from the game's result and from the departures table.
 * - Each row links to the account's previous ledger row and to the game's previous bet.
 * - Bets before `first` are archived. Reading one finds it among the kept bets, or else reads a file.
 *
 * The words of a row:
 * - 0 account, 1 game, 2 odds and above them the slot of a program's key
 * - 3 stake, 4 balance after the stake, 5 log time, 6 ledger row
 * - 7 the account's previous ledger row, 8 the game's previous bet, 9 log index, 10 to 12 the request's hash
 * - 13 the upper bytes of words 6, 7, 8 and 9
 * - 14 the upper bits of word 4, with its sign
 * - 15 the upper byte of word 3, the outcome, a bit that is set if the bet has a key, the upper 15 bits of word 5
 */
export class BetsTable {
  readonly rows = new BetRows();
  readonly account = new BetField(this, 0);
  readonly game = new BetField(this, 1);
  readonly odds: RestoredField = {
    get: (bet) => oddsIn(this.wordsOf(bet), this.placeOf(bet)),
    set: (bet, value) => void (this.rows.pageFor(bet)[placeInPage(bet) + 2] = value),
  };
  /** The slot of the program's key that placed the bet, or 0; see `BetKeys`. */
  readonly keySlot: Field = { get: (bet) => this.#word(bet, 2) >>> ODDS_BITS };
  readonly stake = new BetField(this, 3, 15, 0, 8);
  /** The account's balance after the stake. Below 0 only where the bet replaces another one. */
  readonly balance = new BetField(this, 4, 14, 0, 32);
  readonly at = new BetField(this, 5, 15, 17, 15);
  /** Ledger row of the stake. */
  readonly posting = new BetField(this, 6, 13, 0, 8);
  /** The account's previous ledger row. */
  readonly previous = new BetField(this, 7, 13, 8, 8);
  /** The previous bet on the same game, or 0. This chain lists a game's bets without reading any others. */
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
  /** How many bets came with a key. Version 1 counts them among its permanent keys. */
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

  /** Appends the row of a bet. @param request undefined if the bet has no key @returns the bet's id */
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
    keySlot = 0,
  ): number {
    const bet = ++this.count;
    const words = this.rows.pageFor(bet);
    const row = placeInPage(bet);
    words[row] = account;
    words[row + 1] = game;
    words[row + 2] = odds | (keySlot << ODDS_BITS);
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
    for (let bet = newest; bet !== 0;) {
      const words = this.wordsOf(bet);
      const row = this.placeOf(bet);
      visit(bet, positionIn(words, row), stakeIn(words, row), oddsIn(words, row));
      const upper = ((words[row + 13] as number) >>> 16) & 0xff;
      bet = (words[row + 8] as number) >>> 0;
      if (upper > 0) bet += upper * UPPER;
    }
  }

  /** Visits the bets that are not archived yet, oldest first, up to the bet `last`. */
  eachYoung(last: number, visit: RowVisitor, from: number = Math.max(1, this.first)): void {
    for (let bet = from; bet <= last;) {
      const words = this.wordsOf(bet);
      for (let at = this.placeOf(bet); at < words.length && bet <= last; at += BET_WORDS)
        visit(bet++, words, at);
    }
  }

  /** Visits all bets that are not archived yet, in steps. */
  walk(visit: RowVisitor): Steps {
    return eachRange(Math.max(1, this.first), this.count, (from, to) => this.eachYoung(to, visit, from));
  }

  /** Returns an array that holds the bet's row. `placeOf` says where in it the row begins. */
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

  /** Frees the rows up to this bet. The caller takes their hashes out of the digest. */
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

  /** Returns the hash of the bet's request. The bet must have a key. */
  requestOf(bet: number): RequestHash {
    return { low: this.#word(bet, 10), high: this.#word(bet, 11), fingerprint: this.#word(bet, 12) };
  }

  /** Marks the ledger rows of restored bets as stakes, and counts the bets that have a key. */
  reindex({ stakes }: LedgerTable): Steps {
    return this.walk((_bet, words, at) => {
      stakes.add(((words[at + 13] as number) & 0xff) * UPPER + ((words[at + 6] as number) >>> 0));
      if (((words[at + 15] as number) & KEYED) !== 0) this.keyed++;
    });
  }

  *rehash(kept: KeptBets): Steps {
    this.digest.reset();
    this.parts?.reset();
    const add = (bet: number, words: Int32Array, at: number): void => {
      this.digest.add(this.hashOf(bet, words, at));
      this.parts?.add(this, bet);
    };
    for (const game of kept.games()) yield* kept.walk(game, add);
    yield* this.walk(add);
  }

  /** Hashes a bet's row. @param words holds the row from `at` on */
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
  return (words[at + 2] as number) & ODDS_MASK;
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
