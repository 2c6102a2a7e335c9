// A question about a small game reads its bets. A large game keeps sums and samples instead, so that no answer takes
// longer as it grows. They are derived from the bets: not part of snapshots or digest.

import { strategyOf } from "../payouts/market-prices.ts";
import { promiseOf } from "../payouts/payout-rule.ts";
import { OddsReplay } from "../odds-history/odds-replay.ts";
import { OddsSamples } from "./odds-samples.ts";
import { ODDS_SCALE } from "../../base/units.ts";
import { gameIn, oddsIn, positionIn, type RowVisitor, stakeIn } from "../tables/bets-table.ts";
import type { BookState } from "../book-state.ts";
import { DeadHeats } from "./dead-heats.ts";
import type { GameRecord } from "../tables/game-record.ts";
import { StakeResidues } from "./stake-residues.ts";

export class LargeGames {
  /** From so many bets on, a game has samples and sums. Making them takes 1 and 10 ms. Only tests change it. */
  from = { samples: 1_024, sums: 65_536 };
  /** Of games that are priced as a pool. */
  readonly residues = new StakeResidues();
  /** Of games at fixed odds. */
  readonly deadHeats = new DeadHeats();
  readonly samples = new OddsSamples();
  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  hasSums({ text }: GameRecord): boolean {
    return this.#state.order.countOf(text.id) >= this.from.sums;
  }

  /** Takes in the newest bet of a game, which counts it already. */
  add(game: GameRecord, bet: number, position: number, stake: number, promise: number): void {
    const { samples, sums } = this.from;
    const place = this.#state.order.add(game.text.id, bet);
    if (place > samples) this.samples.take(game, bet, place);
    if (place > sums) {
      this.#sum(game, position, stake, promise, 1);
      this.#state.bettorSums.add(game, place);
    }
    if (place === samples || place === sums) this.#catchUp(game, place);
  }

  /** Takes a bet out of the sums before it leaves its game. It keeps its place. */
  remove(game: GameRecord, bet: number): void {
    if (!this.hasSums(game)) return;
    const { bets, bettorSums } = this.#state;
    const stake = bets.stake.get(bet);
    this.#sum(game, bets.outcome.get(bet), stake, promiseOf(game, stake, bets.odds.get(bet)), -1);
    bettorSums.remove(game, bet);
  }

  /** Reads the bets of restored games in one pass. Their order must be known. */
  restore(games: readonly GameRecord[]): void {
    const { archive, bets } = this.#state;
    const readers = new Map<number, RowVisitor>();
    for (const game of games) {
      const { id } = game.text;
      const read = this.readerOf(game);
      if (read === undefined) continue;
      archive.kept.each(id, read);
      if (game.lastBet >= bets.first) readers.set(id, read);
    }
    if (readers.size > 0)
      bets.eachYoung(bets.count, (bet, words, at) => readers.get(gameIn(words, at))?.(bet, words, at));
  }

  /** Takes all bets of a game, oldest first. Their order must be known. Undefined if the game is small. */
  readerOf(game: GameRecord): RowVisitor | undefined {
    return this.#readerOf(
      game,
      this.#state.order.countOf(game.text.id) >= this.from.samples,
      this.hasSums(game),
    );
  }

  /** Takes over a game with a result from another table. */
  adopt(game: number, other: LargeGames): void {
    this.residues.adopt(game, other.residues);
    this.deadHeats.adopt(game, other.deadHeats);
    this.samples.adopt(game, other.samples);
  }

  drop(game: number): void {
    for (const table of [this.residues, this.deadHeats, this.samples]) table.drop(game);
  }

  #catchUp(game: GameRecord, count: number): void {
    const read = this.#readerOf(game, count === this.from.samples, count === this.from.sums);
    const { bets, order } = this.#state;
    for (let place = 1; place <= count; place++) {
      const bet = order.betAt(game.text.id, place);
      read?.(bet, bets.wordsOf(bet), bets.placeOf(bet));
    }
  }

  /** Takes the bets of the game, oldest first. Undefined if it needs neither. */
  #readerOf(game: GameRecord, makesSamples: boolean, makesSums: boolean): RowVisitor | undefined {
    const { bettorSums, departures } = this.#state;
    const replay = makesSamples && game.quotes === null ? new OddsReplay(this.#state, game) : undefined;
    if (replay === undefined && !makesSums) return undefined;
    let place = 0;
    return (bet, words, at) => {
      const position = positionIn(words, at);
      const stake = stakeIn(words, at);
      const promise = promiseOf(game, stake, oddsIn(words, at));
      place++;
      if (makesSums && !departures.has(bet)) this.#sum(game, position, stake, promise, 1);
      if (makesSums) bettorSums.add(game, place);
      if (replay === undefined) return;
      replay.playBet(bet, position, stake, promise);
      this.samples.take(replay.game, bet, place);
    };
  }

  #sum(game: GameRecord, position: number, stake: number, promise: number, sign: 1 | -1): void {
    const { id, pricing } = game.text;
    if (strategyOf(game).pool) this.residues.take(id, position, stake, ODDS_SCALE / pricing.tick, sign);
    else this.deadHeats.take(game, position, stake, promise, sign);
  }
}
