// What a bet or multiple is really worth if it is held to the end.

import type { GameView } from "@quorumbook/betting-core";
import { kindOf, type Match, type MatchTable } from "./match-table.ts";
import { KICK_OFF } from "./scenarios.ts";
import {
  meanOf,
  NO_GOAL,
  OVER,
  type Shares,
  sharesAt,
  type TrueScore,
  type Step,
  TrueChances,
} from "./true-chances.ts";

interface Pick {
  readonly gameId: number;
  readonly outcome: string;
}

/** A single is one leg in a fold of 1. Odds are in ten-thousandths. */
export interface Terms {
  readonly stake: number;
  readonly folds: readonly number[];
  readonly legs: readonly { readonly odds: number; readonly picks: readonly Pick[] }[];
}

/** Gives what an ending of the first match makes of each outcome of one market. */
type Grader = (ending: TrueScore) => readonly Shares[];

export class TrueWorth {
  readonly #graders = new Map<number, Grader>();
  /** The mean shares of each pick, for the endings that follow one standing. */
  readonly #means = new WeakMap<readonly Step[], Map<string, Shares>>();

  constructor(table: MatchTable) {
    for (const game of table.gamesOf(table.main))
      this.#graders.set(
        game.id,
        remembered((ending) => sharesAt(ending, kindOf(game), game.outcomes.length)),
      );
    for (const side of table.sides) {
      const endings = new TrueChances(side.model).steps(NO_GOAL, KICK_OFF, OVER);
      for (const game of table.gamesOf(side)) this.#graders.set(game.id, sideGrader(side, game, endings));
    }
  }

  /** @param endings those of the first match, with their chances */
  of({ stake, folds, legs }: Terms, endings: readonly Step[]): number {
    const [first] = legs;
    if (legs.length === 1 && first!.picks.length === 1)
      return stake * factorOf(first!.odds, this.#meanOf(first!.picks[0]!, endings));
    let sum = 0;
    for (const { to, chance } of endings) {
      // `lines[k]` sums the products of all sets of k legs so far.
      const lines = [1];
      for (const { odds, picks } of legs) {
        const factor = factorOf(odds, this.#sharesOf(picks, to));
        for (let size = lines.length; size > 0; size--)
          lines[size] = (lines[size] ?? 0) + factor * lines[size - 1]!;
      }
      for (const fold of folds) sum += chance * lines[fold]!;
    }
    return stake * sum;
  }

  /** The picks of a builder only win or lose. */
  #sharesOf(picks: readonly Pick[], ending: TrueScore): Shares {
    const all = picks.map(
      ({ gameId, outcome }) => this.#graders.get(gameId)!(ending)[Number(outcome.slice(3)) - 1]!,
    );
    return all.find(({ won }) => won < 1) ?? all[0]!;
  }

  #meanOf(pick: Pick, endings: readonly Step[]): Shares {
    const means = this.#means.get(endings) ?? new Map<string, Shares>();
    this.#means.set(endings, means);
    const name = `${pick.gameId} ${pick.outcome}`;
    if (!means.has(name))
      means.set(
        name,
        meanOf(endings, (ending) => this.#sharesOf([pick], ending)),
      );
    return means.get(name)!;
  }
}

function sideGrader({ sharesAfter }: Match, game: GameView, endings: readonly Step[]): Grader {
  const kind = kindOf(game);
  if (sharesAfter !== undefined) return remembered((ending) => sharesAfter(ending, kind));
  const own = remembered((ending) => sharesAt(ending, kind, game.outcomes.length));
  const means = game.outcomes.map((_, position) => meanOf(endings, (ending) => own(ending)[position]!));
  return () => means;
}

function factorOf(odds: number, { won, returned }: Shares): number {
  return (won * odds) / 10_000 + returned;
}

function remembered(grader: Grader): Grader {
  const known = new Map<TrueScore, readonly Shares[]>();
  return (ending) => {
    if (!known.has(ending)) known.set(ending, grader(ending));
    return known.get(ending)!;
  };
}
