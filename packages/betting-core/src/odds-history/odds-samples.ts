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

  drop(game: number): void {
    this.#games.delete(game);
  }

  /** Takes the samples of restored or recalled games again, in one pass over the bets. */
  restore(state: BookState, ids: readonly number[]): void {
    const { archive, bets, games, order } = state;
    const replays = new Map<number, OddsReplay>();
    const play = (replay: OddsReplay | undefined, bet: number): void => {
      if (replay === undefined) return;
      replay.playBet(bet);
      this.take(replay.game, bet, replay.bets);
    };
    for (const id of ids) {
      const game = games.get(id);
      if (game?.quotes !== null || order.countOf(id) < STRIDE_MIN) continue;
      const replay = new OddsReplay(state, game);
      archive.kept.each(id, (bet) => play(replay, bet));
      if (game.lastBet >= bets.first) replays.set(id, replay);
    }
    if (replays.size > 0) bets.eachYoung(bets.count, (bet) => play(replays.get(bets.game.get(bet)), bet));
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
