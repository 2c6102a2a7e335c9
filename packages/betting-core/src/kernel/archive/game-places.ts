// Memory has 16 bytes for each archived game: where it is, and a hash that checks what a recall brings back.

import { FixedColumn } from "../base/columns/fixed-column.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { TAG } from "../base/tags.ts";

export const PLACE_WORDS = 4;

export interface GamePlace {
  /** The game's segment, or 0 if the game is in memory. */
  readonly segment: number;
  /** The game's place among the games of that segment, counted from 0. */
  readonly place: number;
  /** The sum of the hashes of its text and its bets. */
  readonly low: number;
  readonly high: number;
}

export const IN_MEMORY: GamePlace = { segment: 0, place: 0, low: 0, high: 0 };

export class GamePlaces {
  readonly words = new FixedColumn(Int32Array);
  readonly digest = new DigestSum();
  /** How many games are archived. */
  count = 0;
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  of(game: number): GamePlace {
    const word = (at: number): number => this.words.get(game * PLACE_WORDS + at);
    return { segment: word(0), place: word(1), low: word(2), high: word(3) };
  }

  segmentOf(game: number): number {
    return this.words.get(game * PLACE_WORDS);
  }

  set(game: number, { segment, place, low, high }: GamePlace): void {
    this.#sum(game, -1);
    [segment, place, low, high].forEach((word, at) => this.words.set(game * PLACE_WORDS + at, word));
    this.#sum(game, 1);
  }

  *rehash(games: number): Steps {
    this.digest.reset();
    this.count = 0;
    yield* eachRow(1, games, (game) => this.#sum(game, 1));
  }

  #sum(game: number, sign: 1 | -1): void {
    if (this.segmentOf(game) === 0) return;
    this.count += sign;
    if (sign === 1) this.digest.add(this.#hash(game));
    else this.digest.remove(this.#hash(game));
  }

  #hash(game: number): Hasher {
    const hasher = this.#hasher.start(TAG.gamePlace).word(game);
    for (let at = 0; at < PLACE_WORDS; at++) hasher.word(this.words.get(game * PLACE_WORDS + at));
    return hasher.finish();
  }
}
