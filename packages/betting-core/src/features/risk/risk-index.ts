// The wagers on each match that is open. They follow from the bets, the multiples and the waiting requests, so no snapshot
// or digest has them. A match is summed when it is first asked for, and kept up to date from then on.

import type { BookState } from "../../state/book-state.ts";
import { unsoldOf } from "../../state/due/unsold.ts";
import { strategyOf } from "../../state/payouts/market-prices.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import type { WaitingRecord } from "../../state/tables/waiting-table.ts";
import type { MultipleRecord } from "../multiples/multiple-record.ts";
import { MatchWagers } from "./match-wagers.ts";
import { type Wager, wagerOfBet, wagersOfMultiple, wagersOfWaiting } from "./wagers.ts";

/** A match is known by the id of its fixture. A game without one is a match of its own, with the negative of its id. */
export function matchOf({ desk, text }: GameRecord): number {
  return desk === null || desk.fixture === 0 ? 0 - text.id : desk.fixture;
}

/** Returns the game if the house can still lose on it. In a pool it never can. */
export function gameAtRisk({ games }: BookState, id: number): GameRecord | undefined {
  const game = games.isArchived(id) ? undefined : games.get(id);
  return game !== undefined && isAtRisk(game) ? game : undefined;
}

function isAtRisk(game: GameRecord): boolean {
  return game.result === null && !strategyOf(game).pool;
}

export class RiskIndex {
  readonly matches = new Map<number, MatchWagers>();
  readonly #state: BookState;

  constructor(state: BookState) {
    this.#state = state;
  }

  /** @param game one that is at risk */
  of(game: GameRecord): MatchWagers {
    const match = matchOf(game);
    let wagers = this.matches.get(match);
    if (wagers === undefined) this.matches.set(match, (wagers = this.summed(match)));
    return wagers;
  }

  /** Sums all matches with bets after a restore, so that no entry has to. */
  fill(): void {
    const state = this.#state;
    if (state.rules?.risk === undefined) return;
    for (const id of [...state.games.withBets, ...state.multiplesIndex.byGame.keys()]) {
      const game = gameAtRisk(state, id);
      if (game !== undefined) this.of(game);
    }
  }

  /** Reads all that stands on a match. O(its bets and multiples). */
  summed(match: number): MatchWagers {
    const state = this.#state;
    const { bets, multiples, multiplesIndex, waiting } = state;
    const sums = new MatchWagers();
    for (const { text, lastBet } of this.#gamesAtRisk(match)) {
      const add = (account: number, wagers: readonly Wager[]): void => {
        for (const wager of wagers) if (wager.game === text.id) sums.count(account, wager, 1);
      };
      bets.eachOfGame(lastBet, (bet) => sums.count(bets.account.get(bet), wagerOfBet(state, bet), 1));
      for (const id of multiplesIndex.byGame.get(text.id)?.ids ?? []) {
        const multiple = multiples.held(id);
        if (multiple?.status === "open") add(multiple.account, wagersOfMultiple(unsoldOf(multiple)));
      }
      for (const record of waiting.all()) add(record.account, wagersOfWaiting(record));
    }
    return sums;
  }

  /** Adds a new single. */
  addBet(game: GameRecord, account: number, position: number, stake: number, win: number): void {
    if (this.matches.size === 0 || !isAtRisk(game)) return;
    const wager = { game: game.text.id, position, win, stake, cost: stake, gain: 0 };
    this.matches.get(matchOf(game))?.count(account, wager, 1);
  }

  /** Takes a single out before it moves, with a sign of −1, and adds it again afterwards. */
  countBet(bet: number, sign: 1 | -1): void {
    if (this.matches.size > 0) this.#count(this.#state.ownerOf(bet), [wagerOfBet(this.#state, bet)], sign);
  }

  countMultiple(multiple: MultipleRecord, sign: 1 | -1): void {
    if (this.matches.size > 0 && multiple.status === "open")
      this.#count(multiple.account, wagersOfMultiple(unsoldOf(multiple)), sign);
  }

  countWaiting(record: WaitingRecord, sign: 1 | -1): void {
    if (this.matches.size > 0) this.#count(record.account, wagersOfWaiting(record), sign);
  }

  /** A result or a withdrawal takes stakes away that the house has counted on. The last result ends the match. */
  noteGraded(game: GameRecord): void {
    const match = matchOf(game);
    const wagers = this.matches.get(match);
    if (wagers === undefined) return;
    wagers.worstAtMost = Number.POSITIVE_INFINITY;
    if (this.#gamesAtRisk(match).length === 0) this.matches.delete(match);
  }

  #count(account: number, wagers: readonly Wager[], sign: 1 | -1): void {
    for (const wager of wagers) {
      const game = gameAtRisk(this.#state, wager.game);
      if (game !== undefined) this.matches.get(matchOf(game))?.count(account, wager, sign);
    }
  }

  #gamesAtRisk(match: number): GameRecord[] {
    const ids = match < 0 ? [0 - match] : this.#state.fixtures.get(match)!.gameIds;
    return ids.flatMap((id) => gameAtRisk(this.#state, id) ?? []);
  }
}
