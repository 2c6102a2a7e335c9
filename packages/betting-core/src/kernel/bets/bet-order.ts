// Maps between a bet and its place in its game. The bets of a game are chained, newest first; a list of milestones
// keeps both look-ups short. Derived from the bets: not part of snapshots or digest.

import type { BetsTable } from "./bets-table.ts";

/** A milestone is stored every 2^5 bets of a game. This costs a quarter of a byte a bet. */
const STRIDE_BITS = 5;
export const STRIDE: number = 1 << STRIDE_BITS;

interface Places {
  bets: number;
  lastBet: number;
  /** The bets in the places 1, 1 + STRIDE, 1 + 2 · STRIDE … */
  readonly milestones: number[];
}

export class BetOrder {
  readonly #bets: BetsTable;
  readonly #games: (Places | undefined)[] = [];
  /** One stretch of a game's bets is cached in `#held`. These fields are its game, its number and its length. */
  #game = 0;
  #stretch = 0;
  #length = 0;
  /** `placeOf` last found a bet at this place of the cached stretch. */
  #at = 0;
  readonly #held = new Float64Array(STRIDE);

  constructor(bets: BetsTable) {
    this.#bets = bets;
  }

  /** Takes in the newest bet of a game. @returns its place */
  add(game: number, bet: number): number {
    const places = this.#games[game];
    if (places === undefined) {
      while (this.#games.length < game) this.#games.push(undefined);
      this.#games[game] = { bets: 1, lastBet: bet, milestones: [bet] };
      return 1;
    }
    if ((places.bets & (STRIDE - 1)) === 0) places.milestones.push(bet);
    places.lastBet = bet;
    return ++places.bets;
  }

  /** Takes over the order of a recalled game, which was built in another book. */
  adopt(game: number, other: BetOrder): void {
    while (this.#games.length < game) this.#games.push(undefined);
    this.#games[game] = other.#games[game];
  }

  drop(game: number): void {
    if (game < this.#games.length) this.#games[game] = undefined;
    this.#game = 0;
  }

  /** How many bets a game has, those that were voided alone included. */
  countOf(game: number): number {
    return this.#games[game]?.bets ?? 0;
  }

  /** The oldest bet of a game, 0 for none. */
  firstOf(game: number): number {
    return this.#games[game]?.milestones[0] ?? 0;
  }

  /** @param place 1 for the oldest bet of the game, up to as many as it has */
  betAt(game: number, place: number): number {
    this.#loadStretch(game, (place - 1) >>> STRIDE_BITS);
    return this.#held[(place - 1) & (STRIDE - 1)] as number;
  }

  /** @returns 1 for the oldest bet of the game */
  placeOf(game: number, bet: number): number {
    if (!this.#isHeld(game, bet)) this.#loadStretch(game, this.#stretchOf(game, bet));
    // Callers mostly ask in ascending order, so the search continues from the last hit.
    if ((this.#held[this.#at] as number) > bet) this.#at = 0;
    while (this.#held[this.#at] !== bet) this.#at++;
    return (this.#stretch << STRIDE_BITS) + this.#at + 1;
  }

  #isHeld(game: number, bet: number): boolean {
    return (
      game === this.#game &&
      bet >= (this.#held[0] as number) &&
      bet <= (this.#held[this.#length - 1] as number)
    );
  }

  /** The stretch whose milestone is the last one that is not newer than the bet. */
  #stretchOf(game: number, bet: number): number {
    const { milestones } = this.#games[game] as Places;
    let low = 0;
    let high = milestones.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((milestones[middle] as number) <= bet) low = middle;
      else high = middle;
    }
    return low;
  }

  /** Loads a stretch of a game's bets into the cache, oldest first. */
  #loadStretch(game: number, stretch: number): void {
    const { bets, lastBet, milestones } = this.#games[game] as Places;
    const length = Math.min(STRIDE, bets - (stretch << STRIDE_BITS));
    if (game === this.#game && stretch === this.#stretch && length === this.#length) return;
    const { previousOfGame } = this.#bets;
    const next = milestones[stretch + 1];
    let bet = next === undefined ? lastBet : previousOfGame.get(next);
    for (let at = length - 1; at >= 0; at--) {
      this.#held[at] = bet;
      bet = previousOfGame.get(bet);
    }
    this.#game = game;
    this.#stretch = stretch;
    this.#length = length;
    this.#at = 0;
  }
}
