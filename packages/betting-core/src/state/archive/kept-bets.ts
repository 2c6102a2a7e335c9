// Archived bets whose game is still in memory. `apply` settles them without a file.

import { HashIndex, type Match } from "../../base/columns/hash-index.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import type { RowVisitor } from "../tables/bets-table.ts";

const ROW_WORDS = 16;
/** A kept bet is the 16 words of its row, then two for its number. Snapshots and recalls carry it like that. */
export const KEPT_WORDS: number = ROW_WORDS + 2;
const UPPER = 0x1_0000_0000;
const [ACCOUNT_WORD, GAME_WORD] = [0, 1];

/** The kept bets of one game, oldest first. Rows are only appended, so a snapshot may share them. */
class GameBets {
  words = new Int32Array(0);
  count = 0;
  /** By place: the place of the account's bet before, or -1. It covers the first bets only until `chain` is called. */
  readonly earlier: number[] = [];
  readonly newest = new Map<number, number>();

  betAt(place: number): number {
    return numberIn(this.words, place * KEPT_WORDS);
  }

  /** @returns where the new row begins */
  grow(): number {
    if (this.count * KEPT_WORDS === this.words.length) {
      const larger = new Int32Array((this.count + (this.count >>> 1) + 4) * KEPT_WORDS);
      larger.set(this.words);
      this.words = larger;
    }
    return this.count++ * KEPT_WORDS;
  }

  chain(): void {
    for (let place = this.earlier.length; place < this.count; place++) {
      const account = this.words[place * KEPT_WORDS + ACCOUNT_WORD] as number;
      this.earlier.push(this.newest.get(account) ?? -1);
      this.newest.set(account, place);
    }
  }
}

export class KeptBets implements Match {
  count = 0;
  readonly #games = new Map<number, GameBets>();
  /** From a bet to its game. */
  readonly #index = new HashIndex();
  #sought = 0;
  #found: Int32Array | undefined;

  /** Keeps the bets of a list. Each must be newer than the others of its game. */
  add(list: (keep: RowVisitor) => void): void {
    this.#index.inBulk("insert", (take) =>
      list((bet, words, at) => {
        const game = words[at + GAME_WORD] as number;
        let bets = this.#games.get(game);
        if (bets === undefined) this.#games.set(game, (bets = new GameBets()));
        const to = bets.grow();
        writeKept(bets.words, to, bet, words, at);
        take(scattered(bet), game);
        this.count++;
      }),
    );
  }

  /** Adds rows as `rowsOf` gives them. */
  addAll(rows: Int32Array): void {
    this.add((keep) => {
      for (let at = 0; at < rows.length; at += KEPT_WORDS) keep(numberIn(rows, at), rows, at);
    });
  }

  /** The words of a bet's row; undefined if it is not kept. */
  find(bet: number): Int32Array | undefined {
    this.#sought = bet;
    return this.#index.find(scattered(bet), this) === 0 ? undefined : this.#found;
  }

  /** Part of `find`. */
  matches(game: number): boolean {
    const bets = this.#games.get(game) as GameBets;
    const place = countWhile(bets.count, (each) => bets.betAt(each) < this.#sought);
    if (place === bets.count || bets.betAt(place) !== this.#sought) return false;
    this.#found = bets.words.subarray(place * KEPT_WORDS, place * KEPT_WORDS + ROW_WORDS);
    return true;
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

  drop(game: number): void {
    this.#index.inBulk("remove", (take) => this.each(game, (bet) => take(scattered(bet), game)));
    this.count -= this.#games.get(game)?.count ?? 0;
    this.#games.delete(game);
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
