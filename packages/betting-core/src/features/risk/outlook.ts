// What some wagers on one match can gain together. It never counts less than they can really gain: parts add up at their
// worst, deductions are left out, and so are the losses of cash-outs.

import type { BookState } from "../../all-features/book-state.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { type GameRecord, placesIn } from "../../kernel/games/game-record.ts";
import { followsTie } from "../fixtures/tie-markets.ts";
import { GOALS_KNOWN_MAX, GRADES, type ScoreGrades, SCORES, scoreGradesOf } from "./endings.ts";
import { gameAtRisk } from "./risk-index.ts";
import type { Wager } from "./wagers.ts";

const VOID = GRADES.indexOf("void");
const REGULAR_TIME = "regular time";

/** The markets of one period share a part, which has the period's name. Any other market has its id. */
type PartName = string | number;

export class Outlook {
  /** What the owners have put on the markets that are at risk. */
  readonly cost: number = 0;
  readonly #state: BookState;
  readonly #gain: number = 0;
  /** The gain in each ending of a part: at each score, or if that outcome is among the winners. */
  readonly #parts = new Map<PartName, number[]>();
  /** The sides have scored this many goals at least. */
  readonly #goals: readonly number[];

  /** @param market any game of the match */
  constructor(state: BookState, market: GameRecord, wagers: readonly Wager[]) {
    this.#state = state;
    const score = state.fixtures.of(market)?.live?.score ?? [0, 0];
    this.#goals = score.map((goals) => Math.min(goals, GOALS_KNOWN_MAX));
    for (const [id, all] of Map.groupBy(wagers, ({ game }) => game)) {
      const game = gameAtRisk(state, id);
      if (game === undefined) continue;
      const standing = all.filter(({ position }) => !isWithdrawn(game, position));
      this.#gain += Math.max(0, sumOf(all, "gain"));
      this.cost += sumOf(standing, "cost");
      const grades = this.#gradesOf(game);
      if (grades === undefined) this.#parts.set(id, gainsByWinner(game, standing));
      else this.#addByScore(game, grades, standing);
    }
  }

  /** The most that the wagers gain. */
  get best(): number {
    return this.#bestWithout(undefined, true);
  }

  /** Works like `best`, but also holds if the live score is taken back. */
  get bestAtAnyScore(): number {
    return this.#bestWithout(undefined, false);
  }

  /** The most that the wagers gain if that outcome wins. It may be negative. */
  bestIfWins(game: GameRecord, position: number): number {
    const grades = this.#gradesOf(game)?.[position];
    const name = grades === undefined ? game.text.id : periodOf(game);
    const gains = this.#parts.get(name);
    let best = Number.NEGATIVE_INFINITY;
    for (let at = 0; at < (grades?.length ?? 0); at++)
      if (grades![at]! < VOID && this.#canHappen(name, at)) best = Math.max(best, gains?.[at] ?? 0);
    // An outcome that the live score has ruled out is not offered, unless that score is wrong.
    if (best === Number.NEGATIVE_INFINITY)
      best = grades === undefined ? (gains?.[position] ?? 0) : Math.max(0, ...(gains ?? []));
    return best + this.#bestWithout(name, true);
  }

  #bestWithout(left: PartName | undefined, byLiveScore: boolean): number {
    let sum = this.#gain;
    for (const [name, gains] of this.#parts) {
      if (name === left) continue;
      // Every part can become void.
      let best = 0;
      for (let at = 0; at < gains.length; at++)
        if (gains[at]! > best && (!byLiveScore || this.#canHappen(name, at))) best = gains[at]!;
      sum += best;
    }
    return sum;
  }

  #canHappen(name: PartName, ending: number): boolean {
    if (name !== REGULAR_TIME) return true;
    const score = SCORES[ending]!;
    return score[0] >= this.#goals[0]! && score[1] >= this.#goals[1]!;
  }

  #gradesOf(game: GameRecord): ScoreGrades | undefined {
    const kind = game.trading?.kind;
    if (!kind || followsTie(this.#state.fixtures.of(game), game)) return undefined;
    return scoreGradesOf(kind, game.staked.length);
  }

  #addByScore(game: GameRecord, grades: ScoreGrades, wagers: readonly Wager[]): void {
    const gains = this.#parts.get(periodOf(game)) ?? SCORES.map(() => 0);
    this.#parts.set(periodOf(game), gains);
    for (const { position, win, stake } of wagers) {
      const byGrade = [win, win / 2, 0, 0 - stake / 2, 0 - stake];
      const own = grades[position]!;
      for (let at = 0; at < gains.length; at++) gains[at]! += byGrade[own[at]!]!;
    }
  }
}

function periodOf({ trading }: GameRecord): string {
  return trading?.kind?.period ?? REGULAR_TIME;
}

/** With several places, the other winners are those that pay most. Ties, pushes and halves lie between these and 0. */
function gainsByWinner(game: GameRecord, wagers: readonly Wager[]): number[] {
  const paid = game.staked.map(() => 0);
  for (const { position, win, stake } of wagers) paid[position]! += win + stake;
  const staked = sumOf(wagers, "stake");
  const winners = paid.toSorted((one, other) => other - one).slice(0, placesIn(game));
  const [all, least] = [winners.reduce((sum, each) => sum + each), winners.at(-1)!];
  return paid.map((own) => all - Math.max(0, least - own) - staked);
}

function sumOf(wagers: readonly Wager[], field: "stake" | "cost" | "gain"): number {
  return wagers.reduce((sum, wager) => sum + wager[field], 0);
}
