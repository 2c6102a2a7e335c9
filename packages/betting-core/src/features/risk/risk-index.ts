// The wagers on each match that is open. They follow from the bets, the multiples and the waiting requests, so no digest
// has them. They are kept only under the rule `risk`.

import type { BookState } from "../../all-features/book-state.ts";
import type { Image } from "../../kernel/base/columns/image.ts";
import { eachOf, eachRow, type Steps } from "../../kernel/base/steps.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { strategyOf } from "../../kernel/games/market-prices.ts";
import type { StoredIndex } from "../../kernel/snapshot/book-image.ts";
import type { WaitingRecord } from "../in-play/waiting-table.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { SWEEP, type SweepRow } from "../sweeps/sweeps-table.ts";
import { EVERYBODY, MatchWagers } from "./match-wagers.ts";
import { differenceOf, type Wager, wagerOfBet, wagersOfMultiple, wagersOfWaiting } from "./wagers.ts";

/** A match is known by the id of its fixture. A game without one is a match of its own, with the negative of its id. */
export function matchOf({ trading, text }: GameRecord): number {
  return trading === null || trading.fixture === 0 ? 0 - text.id : trading.fixture;
}

/** Returns the game if the house can still lose on it. In a pool it never can. */
export function gameAtRisk({ games }: BookState, id: number): GameRecord | undefined {
  const game = games.isArchived(id) ? undefined : games.get(id);
  return game !== undefined && isAtRisk(game) ? game : undefined;
}

function isAtRisk(game: GameRecord): boolean {
  return game.result === null && !strategyOf(game).pool;
}

export class RiskIndex implements StoredIndex {
  readonly name = "the risk index";
  readonly matches = new Map<number, MatchWagers>();
  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  /** @param game one that is at risk */
  of(game: GameRecord): MatchWagers {
    const match = matchOf(game);
    let wagers = this.matches.get(match);
    if (wagers === undefined) this.matches.set(match, (wagers = new MatchWagers()));
    return wagers;
  }

  /** Sums all matches again. O(open bets and multiples in memory). */
  *fill(): Steps<this> {
    this.matches.clear();
    if (!this.#isOn) return this;
    const state = this.#state;
    for (const id of state.games.withBets) {
      if (gameAtRisk(state, id) !== undefined)
        yield* eachRow(1, state.order.countOf(id), (place) => this.countBet(state.order.betAt(id, place), 1));
    }
    yield* eachOf(state.multiples.allHeld(), ([id, multiple]) => this.countMultiple(id, multiple, 1));
    for (const record of state.waiting.all()) this.countWaiting(record, 1);
    for (const wagers of this.matches.values()) wagers.worstAtMost = Number.POSITIVE_INFINITY;
    return this;
  }

  transfer(image: Image): void {
    image.map(this.matches, () => new MatchWagers());
  }

  /** A second index would take too much memory. So this adds the rows to a weighted sum, and takes the index out of it. */
  *verify(): Steps<boolean> {
    const state = this.#state;
    let sum = 0;
    const weigh = (owner: number, wagers: readonly Wager[], sign: number): void => {
      for (const { game, position, win, stake, cost, gain, luck = 0 } of wagers) {
        if (gameAtRisk(state, game) === undefined) continue;
        const hasher = state.hasher.start(owner).word(game).word(position);
        for (const amount of [win, stake, cost, gain, luck])
          sum = (sum + Math.imul(hasher.finish().low | 1, sign * amount)) | 0;
      }
    };
    const rows = new RiskIndex(state);
    rows.count = (account, wagers, sign) => {
      weigh(account, wagers, sign);
      weigh(EVERYBODY, wagers, sign);
    };
    yield* rows.fill();
    for (const wagers of this.matches.values()) {
      weigh(EVERYBODY, wagers.of(EVERYBODY), -1);
      yield* eachOf(wagers.owners.accounts(), (account) => weigh(account, wagers.of(account), -1));
    }
    return sum === 0;
  }

  /** Adds a new single. */
  addBet(game: GameRecord, account: number, position: number, stake: number, win: number): void {
    if (!this.#isOn || !isAtRisk(game)) return;
    const wager = { game: game.text.id, position, win, stake, cost: stake, gain: 0 };
    this.of(game).count(account, wager, 1);
  }

  /** Takes a single out before it moves, with a sign of −1, and adds it again afterwards. */
  countBet(bet: number, sign: 1 | -1): void {
    if (this.#counts(SWEEP.singlesAtRisk, bet))
      this.count(this.#state.ownerOf(bet), [wagerOfBet(this.#state, bet)], sign);
  }

  countMultiple(id: number, multiple: MultipleRecord, sign: 1 | -1): void {
    if (this.#counts(SWEEP.multiplesAtRisk, id))
      this.count(multiple.account, wagersOfMultiple(multiple), sign);
  }

  /** Works like taking the multiple out and adding it again, but looks only for the sums that change. */
  changeMultiple(id: number, before: MultipleRecord, after: MultipleRecord): void {
    if (this.#counts(SWEEP.multiplesAtRisk, id))
      this.count(after.account, differenceOf(wagersOfMultiple(before), wagersOfMultiple(after)), 1);
  }

  countWaiting(record: WaitingRecord, sign: 1 | -1): void {
    if (this.#isOn) this.count(record.account, wagersOfWaiting(record), sign);
  }

  /** A result or a withdrawal takes stakes away that the house has counted on. The last result ends the match. */
  noteGraded(game: GameRecord): void {
    const match = matchOf(game);
    const wagers = this.matches.get(match);
    if (wagers === undefined) return;
    wagers.worstAtMost = Number.POSITIVE_INFINITY;
    if (this.gamesAtRisk(match).length === 0) this.matches.delete(match);
  }

  count(account: number, wagers: readonly Wager[], sign: 1 | -1): void {
    if (!this.#isOn) return;
    for (const wager of wagers) {
      const game = gameAtRisk(this.#state, wager.game);
      if (game !== undefined) this.of(game).count(account, wager, sign);
    }
  }

  get #isOn(): boolean {
    return this.#state.rules?.risk !== undefined;
  }

  /** A bet from before the rule counts once its sweep, which goes backwards, has reached it. */
  #counts(sweep: SweepRow, id: number): boolean {
    const rest = this.#state.sweeps.get(sweep);
    return this.#isOn && (rest === undefined || id > rest.last + 1 - rest.next);
  }

  gamesAtRisk(match: number): GameRecord[] {
    const ids = match < 0 ? [0 - match] : this.#state.fixtures.get(match)!.gameIds;
    return ids.flatMap((id) => gameAtRisk(this.#state, id) ?? []);
  }
}
