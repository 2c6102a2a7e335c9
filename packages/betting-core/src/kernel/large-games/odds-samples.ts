// Samples the odds of a large game at regular steps, so that its chart need not replay the bets.

import { pricesOf } from "../games/market-prices.ts";
import type { GameRecord } from "../games/game-record.ts";
import { rowsIn } from "../games/rows-in.ts";

/** The stride between two samples starts at this many bets. That takes under a byte a bet with three outcomes. */
const STRIDE_MIN = 64;
/** When a game has this many samples, every second one is dropped and the stride doubles. */
const SAMPLES_MAX = 256;

export class OddsSamples {
  /** Each game has one flat list of samples. A sample is a bet's id and then the odds after that bet. */
  readonly #games = new Map<number, { rows: number[]; stride: number }>();

  /** @param place the place of the game's newest bet, 1 for its first */
  take(game: GameRecord, bet: number, place: number): void {
    if (place % STRIDE_MIN === 0 && game.quotes === null) this.#sample(game, bet, place);
  }

  /** Each sample as `[bet, ...odds]`, oldest first. */
  of({ text, staked }: GameRecord): number[][] {
    return rowsIn(this.#games.get(text.id)?.rows ?? [], 1 + staked.length);
  }

  adopt(game: number, other: OddsSamples): void {
    const own = other.#games.get(game);
    if (own !== undefined) this.#games.set(game, own);
  }

  drop(game: number): void {
    this.#games.delete(game);
  }

  #sample(game: GameRecord, bet: number, place: number): void {
    const samples = this.#games.get(game.text.id) ?? { rows: [], stride: STRIDE_MIN };
    if (place % samples.stride !== 0) return;
    this.#games.set(game.text.id, samples);
    samples.rows.push(bet, ...pricesOf(game).odds);
    if (place < samples.stride * SAMPLES_MAX) return;
    samples.rows = this.of(game)
      .filter((_, at) => at % 2 === 1)
      .flat();
    samples.stride *= 2;
  }
}
