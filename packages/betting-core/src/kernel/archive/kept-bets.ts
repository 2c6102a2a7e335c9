// Archived bets whose game is still in memory. `apply` settles them without a file.

import { HashIndex, type Match } from "../base/columns/hash-index.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { countWhile } from "../base/numbers/count-while.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";
import type { RowVisitor } from "../bets/bets-table.ts";

const ROW_WORDS = 16;
/** A kept bet is the 16 words of its row, then two for its number. Snapshots and recalls carry it like that. */
export const KEPT_WORDS: number = ROW_WORDS + 2;
const UPPER = 0x1_0000_0000;
const [ACCOUNT_WORD, GAME_WORD] = [0, 1];

/** The kept bets of one game, oldest first. Rows are only appended, so a snapshot may share them. */
class GameBets {
  words = new Int32Array(0);
  count = 0;
  /**
   * Each bet has here the place of its account's previous bet, or -1. Bets added since the last `chain` are missing.
   */
  readonly earlier: number[] = [];
  readonly newest = new Map<number, number>();
  /** The sum of the hashes of its bets. */
  readonly hash = new DigestSum();

  betAt(place: number): number {
    return numberIn(this.words, place * KEPT_WORDS);
  }

  /** The words of a bet's row, if the game has it. */
  find(bet: number): Int32Array | undefined {
    if (bet < this.betAt(0) || bet > this.betAt(this.count - 1)) return undefined;
    const place = countWhile(this.count, (each) => this.betAt(each) < bet);
    const at = place * KEPT_WORDS;
    return this.betAt(place) === bet ? this.words.subarray(at, at + ROW_WORDS) : undefined;
  }

  reserve(rows: number): void {
    const larger = new Int32Array(rows * KEPT_WORDS);
    larger.set(this.words);
    this.words = larger;
  }

  /** @returns where the new row begins */
  grow(expected: number): number {
    if (this.count * KEPT_WORDS === this.words.length)
      this.reserve(Math.max(expected, this.count + (this.count >>> 1) + 4));
    return this.count++ * KEPT_WORDS;
  }

  chain(count: number = this.count): void {
    for (let place = this.earlier.length; place < count; place++) {
      const account = this.words[place * KEPT_WORDS + ACCOUNT_WORD] as number;
      this.earlier.push(this.newest.get(account) ?? -1);
      this.newest.set(account, place);
    }
  }
}

export class KeptBets implements Match {
  count = 0;
  /** How many bets of one game an entry handles. A game with more is large. Only tests change it. */
  betsAtOnce = 8_192;
  readonly #games = new Map<number, GameBets>();
  /** Finds the game of a bet, unless that game is large. */
  readonly #index = new HashIndex();
  /** Large games are searched one by one. Their bets are not in the index, so one entry can add or drop them all. */
  readonly #large = new Set<GameBets>();
  readonly #hasher: Hasher;
  #sought = 0;
  #found: Int32Array | undefined;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  /**
   * Keeps a bet, which must be newer than the others of its game.
   *
   * @param expected how many bets the game has. With room for all, no later entry has to copy the rows of a large game.
   */
  add(bet: number, words: Int32Array, at: number, expected = 0): void {
    const game = words[at + GAME_WORD] as number;
    const bets = this.#betsOf(game);
    if (bets.count >= this.betsAtOnce && !this.#large.has(bets)) {
      this.#unindex(game);
      this.#large.add(bets);
    }
    const to = bets.grow(expected);
    writeKept(bets.words, to, bet, words, at);
    bets.hash.add(this.#hasher.row(TAG.betRow, bet, words, at, ROW_WORDS));
    if (!this.#large.has(bets)) this.#index.insert(scattered(bet), game);
    this.count++;
  }

  /** Adds rows as `rowsOf` gives them. */
  addAll(rows: Int32Array): void {
    for (let at = 0; at < rows.length; at += KEPT_WORDS) this.add(numberIn(rows, at), rows, at);
  }

  /** Makes room for all bets of a game that has none yet. */
  reserve(game: number, bets: number): void {
    if (bets > 0) this.#betsOf(game).reserve(bets);
  }

  /** Takes over the bets of a large recalled game, which were collected in another book. */
  adopt(game: number, other: KeptBets): void {
    const bets = other.#betsOf(game);
    this.#games.set(game, bets);
    this.#large.add(bets);
    this.count += bets.count;
  }

  /** The words of a bet's row; undefined if it is not kept. */
  find(bet: number): Int32Array | undefined {
    this.#sought = bet;
    if (this.#index.find(scattered(bet), this) !== 0) return this.#found;
    for (const bets of this.#large) {
      const words = bets.find(bet);
      if (words !== undefined) return words;
    }
    return undefined;
  }

  /** Part of `find`. */
  matches(game: number): boolean {
    this.#found = this.#games.get(game)?.find(this.#sought);
    return this.#found !== undefined;
  }

  isLarge(game: number): boolean {
    return this.#large.has(this.#games.get(game) as GameBets);
  }

  /** The sum of the hashes of a game's kept bets. */
  hashOf(game: number): DigestSum {
    return this.#games.get(game)?.hash ?? new DigestSum();
  }

  games(): Iterable<number> {
    return this.#games.keys();
  }

  /** The rows of a game, oldest first. They never change. */
  rowsOf(game: number): Int32Array {
    const bets = this.#games.get(game);
    return bets?.words.subarray(0, bets.count * KEPT_WORDS) ?? new Int32Array(0);
  }

  /** Visits the bets of a game, oldest first. */
  each(game: number, visit: RowVisitor): void {
    const rows = this.rowsOf(game);
    for (let at = 0; at < rows.length; at += KEPT_WORDS) visit(numberIn(rows, at), rows, at);
  }

  /** Works like `each`, in steps. */
  walk(game: number, visit: RowVisitor): Steps {
    const rows = this.rowsOf(game);
    return eachRow(0, rows.length / KEPT_WORDS - 1, (place) =>
      visit(numberIn(rows, place * KEPT_WORDS), rows, place * KEPT_WORDS),
    );
  }

  /** The account's bets on a game, newest first. The first call reads all bets of the game. */
  ofAccount(game: number, account: number): number[] {
    const found: number[] = [];
    const bets = this.#games.get(game);
    if (bets === undefined) return found;
    bets.chain();
    for (let place = bets.newest.get(account) ?? -1; place >= 0; place = bets.earlier[place] as number) {
      found.push(bets.betAt(place));
    }
    return found;
  }

  /** Does the work of the first `ofAccount` now. */
  prepare(game: number): void {
    this.#games.get(game)?.chain();
  }

  *prepareInSteps(game: number): Steps {
    const bets = this.#betsOf(game);
    yield* eachRow(1, bets.count, (count) => bets.chain(count));
  }

  drop(game: number): void {
    const bets = this.#games.get(game);
    if (bets === undefined) return;
    if (!this.#large.delete(bets)) this.#unindex(game);
    this.count -= bets.count;
    this.#games.delete(game);
  }

  #betsOf(game: number): GameBets {
    let bets = this.#games.get(game);
    if (bets === undefined) this.#games.set(game, (bets = new GameBets()));
    return bets;
  }

  #unindex(game: number): void {
    this.#index.inBulk("remove", (take) => this.each(game, (bet) => take(scattered(bet), game)));
  }
}

export function writeKept(to: Int32Array, at: number, bet: number, row: Int32Array, from: number): void {
  for (let word = 0; word < ROW_WORDS; word++) to[at + word] = row[from + word] as number;
  to[at + ROW_WORDS] = bet;
  to[at + ROW_WORDS + 1] = bet / UPPER;
}

export function numberIn(rows: Int32Array, at: number): number {
  return ((rows[at + ROW_WORDS] as number) >>> 0) + (rows[at + ROW_WORDS + 1] as number) * UPPER;
}

function scattered(bet: number): number {
  const mixed = Math.imul(bet, 0x9e3779b1);
  return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
}
