// The odds of a game after every so many bets, so that the chart of a large game needs no look at its bets. Derived from
// the bets: not part of snapshots or digest.

import { pricesOf } from "../games/market-prices.ts";
import type { BookState } from "../state/book-state.ts";
import type { GameRecord } from "../state/game-record.ts";
import { OddsReplay } from "./odds-replay.ts";
import { rowsIn } from "./rows-in.ts";

/** Bets between two samples, initially. Under a byte a bet with three outcomes. */
const STRIDE_MIN = 64;
/** At so many samples every second one goes, and the stride doubles. */
const SAMPLES_MAX = 256;

export class OddsSamples {
  /** By game: the bet and the odds after it, of one sample after another. */
  readonly #games = new Map<number, { rows: number[]; stride: number }>();

  /** @param place of the bet that the game has just taken, 1 for its first */
  take(game: GameRecord, bet: number, place: number): void {
    if (place % STRIDE_MIN === 0 && game.quotes === null) this.#sample(game, bet, place);
  }

  /** Each sample as `[bet, ...odds]`, oldest first. */
  of({ text, staked }: GameRecord): number[][] {
    return rowsIn(this.#games.get(text.id)?.rows ?? [], 1 + staked.length);
  }

  /** Takes the samples of a restored book again, in one pass over its bets. */
  restore(state: BookState): void {
    const { bets, games, order } = state;
    const replays = Array.from({ length: games.count + 1 }, (_, id) => {
      const game = games.get(id);
      return game?.quotes === null && order.countOf(id) >= STRIDE_MIN
        ? new OddsReplay(state, game)
        : undefined;
    });
    for (let bet = 1; bet <= bets.count; bet++) {
      const replay = replays[bets.game.get(bet)];
      if (replay === undefined) continue;
      replay.playBet(bet);
      this.take(replay.game, bet, replay.bets);
    }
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
