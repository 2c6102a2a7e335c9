// The sums and samples that only large games have.

import type { Steps } from "../base/steps.ts";
import { ODDS_SCALE } from "../base/units.ts";
import { gameIn, oddsIn, positionIn, type RowVisitor, stakeIn } from "../bets/bets-table.ts";
import type { GameRecord } from "../games/game-record.ts";
import { strategyOf } from "../games/market-prices.ts";
import { standingStakeOf } from "../games/standing.ts";
import { promiseOf } from "../settlement/payout-rule.ts";
import type { KernelState } from "../state.ts";
import { DeadHeats } from "./dead-heats.ts";
import { OddsReplay } from "./odds-replay.ts";
import { OddsSamples } from "./odds-samples.ts";
import { StakeResidues } from "./stake-residues.ts";

/**
 * A question about a small game reads its bets. A large game has sums and samples instead, so that no answer takes
 * longer as the game grows.
 *
 * Each payout is rounded down by itself, so a total cannot be computed from the stakes alone. `residues` and
 * `deadHeats` count the remainders that make the total exact. `samples` has the points of the odds chart.
 *
 * - A game gets them in the entry in which it reaches a size of `from`. That entry reads its bets once.
 * - `add` must follow every bet, and `count` must take a bet out before each of its moves, and add it afterwards.
 * - An amount from the sums equals the amount from the bets, so no money depends on whether a game has them.
 * - They are derived from the bets: no snapshot or digest has them, and a restore builds them again.
 */
export class LargeGames {
  /**
   * A game has samples and sums from these numbers of bets on. Making them takes 1 and 10 ms. Only tests change this.
   */
  from = { samples: 1_024, sums: 65_536 };
  /** Large pools count their stakes by remainder here. */
  readonly residues = new StakeResidues();
  /** Large games at fixed odds sum the remainders of their payouts here. */
  readonly deadHeats = new DeadHeats();
  readonly samples = new OddsSamples();
  readonly #state: KernelState;

  constructor(state: KernelState) {
    this.#state = state;
  }

  hasSums({ text }: GameRecord): boolean {
    return this.#state.order.countOf(text.id) >= this.from.sums;
  }

  /** Takes in the newest bet of a game. The game's record must count that bet already. */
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

  /** Takes what stands of a bet out of the sums with a sign of −1, or adds it. The bet keeps its place in the game's order. */
  count(game: GameRecord, bet: number, sign: 1 | -1): void {
    if (!this.hasSums(game)) return;
    this.#sumStanding(game, bet, sign);
    this.#state.bettorSums.count(game, bet, sign);
  }

  /** Builds the sums and samples of restored games in one pass over their bets. `BetOrder` must be restored first. */
  *restore(games: readonly GameRecord[]): Steps {
    const { archive, bets } = this.#state;
    const readers = new Map<number, RowVisitor>();
    for (const game of games) {
      const { id } = game.text;
      const read = this.readerOf(game);
      if (read === undefined) continue;
      yield* archive.kept.walk(id, read);
      if (game.lastBet >= bets.first) readers.set(id, read);
    }
    if (readers.size > 0)
      yield* bets.walk((bet, words, at) => readers.get(gameIn(words, at))?.(bet, words, at));
  }

  /**
   * Returns a visitor that builds a game's sums and samples, or undefined if the game is small. Give it all bets of the
   * game, oldest first. `BetOrder` must have them already.
   */
  readerOf(game: GameRecord): RowVisitor | undefined {
    return this.#readerOf(
      game,
      this.#state.order.countOf(game.text.id) >= this.from.samples,
      this.hasSums(game),
    );
  }

  /** Takes over the sums and samples of a recalled game, which were built in another book. */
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

  /** Returns a visitor for the game's bets, oldest first, or undefined if neither samples nor sums are to be made. */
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
      if (makesSums && departures.historyOf(bet).length === 0) this.#sum(game, position, stake, promise, 1);
      else if (makesSums) this.#sumStanding(game, bet, 1);
      if (makesSums) bettorSums.add(game, place);
      if (replay === undefined) return;
      replay.playBet(bet, position, stake, promise);
      this.samples.take(replay.game, bet, place);
    };
  }

  #sumStanding(game: GameRecord, bet: number, sign: 1 | -1): void {
    const { outcome, odds } = this.#state.bets;
    const stake = standingStakeOf(this.#state, bet);
    if (stake > 0) this.#sum(game, outcome.get(bet), stake, promiseOf(game, stake, odds.get(bet)), sign);
  }

  #sum(game: GameRecord, position: number, stake: number, promise: number, sign: 1 | -1): void {
    const { id, pricing, isExactPool } = game.text;
    // Its divisor is known only at the close, so there are no remainders to count.
    if (isExactPool) return;
    if (strategyOf(game).pool) this.residues.take(id, position, stake, ODDS_SCALE / pricing.tick, sign);
    else this.deadHeats.take(game, position, stake, promise, sign);
  }
}
