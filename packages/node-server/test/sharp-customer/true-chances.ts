// The true chances of a match, as the sharp customer computes them. They are those of the book's model, written again
// from the manual, but on the scenario's clock. So the search notices when the book takes another time for granted.

import {
  type Facts,
  gradeMarket,
  type MarketKind,
  type MatchModel,
  type Score,
} from "@quorumbook/betting-core";

/** The shares of a match's goals that are still to come in each half. */
export interface ToCome {
  readonly first: number;
  readonly second: number;
}

/** Where a match really stands. It has a half-time score once no goal of the first half is to come. */
export interface TrueScore {
  readonly score: Score;
  readonly halfTime?: Score;
}

/** What a stake of 1 pays on average: `won` times the odds, plus `returned`. */
export interface Shares {
  readonly won: number;
  readonly returned: number;
}

export interface Step {
  readonly to: TrueScore;
  readonly chance: number;
}

export const OVER: ToCome = { first: 0, second: 0 };
export const NO_GOAL: TrueScore = { score: [0, 0] };

/** More goals than this are too rare to matter. */
const GOALS_TO_COME = 12;
const SHARES: Readonly<Record<string, Shares>> = {
  won: { won: 1, returned: 0 },
  halfWon: { won: 0.5, returned: 0.5 },
  void: { won: 0, returned: 1 },
  halfLost: { won: 0, returned: 0.5 },
  lost: { won: 0, returned: 0 },
};

export function nameOf({ score, halfTime }: TrueScore): string {
  return `${score.join("-")}${halfTime === undefined ? "" : ` (${halfTime.join("-")})`}`;
}

export function factsOf(ending: TrueScore): Facts {
  return { state: "final", ...ending };
}

/** What the end of a match pays on each outcome of a market. */
export function sharesAt(ending: TrueScore, kind: MarketKind, outcomes: number): Shares[] {
  return gradeMarket(kind, factsOf(ending), outcomes)!.map((grade) => SHARES[grade]!);
}

export function meanOf(steps: readonly Step[], sharesOf: (ending: TrueScore) => Shares): Shares {
  let [won, returned] = [0, 0];
  for (const { to, chance } of steps) {
    const shares = sharesOf(to);
    won += chance * shares.won;
    returned += chance * shares.returned;
  }
  return { won, returned };
}

export class TrueChances {
  readonly #model: MatchModel;
  readonly #standings = new Map<string, TrueScore>();

  constructor(model: MatchModel) {
    this.#model = model;
  }

  /** The standings that can follow until the later moment, with at most so many more goals. Equal ones are one object. */
  steps(from: TrueScore, now: ToCome, later: ToCome, goalsMax = GOALS_TO_COME): Step[] {
    const pullNow = this.#pull(from.score, now);
    const steps: Step[] = [];
    for (const early of this.#goals(now.first - later.first, goalsMax)) {
      const atBreak = plus(from.score, early.score);
      const halfTime = from.halfTime ?? (later.first === 0 ? atBreak : undefined);
      for (const late of this.#goals(now.second - later.second, goalsMax - early.score[0] - early.score[1])) {
        const score = plus(atBreak, late.score);
        const chance = (early.chance * late.chance * this.#pull(score, later)) / pullNow;
        steps.push({ to: this.#one({ score, ...(halfTime && { halfTime }) }), chance });
      }
    }
    return steps;
  }

  #one(standing: TrueScore): TrueScore {
    const name = nameOf(standing);
    if (!this.#standings.has(name)) this.#standings.set(name, standing);
    return this.#standings.get(name)!;
  }

  /** The model weighs each final score by its closeness. This is the mean of that weight, from a score on. */
  #pull([home, away]: Score, { first, second }: ToCome): number {
    return this.#goals(first + second, GOALS_TO_COME).reduce(
      (sum, { score, chance }) =>
        sum + chance * this.#model.closeness ** Math.abs(home - away + score[0] - score[1]),
      0,
    );
  }

  /** Two independent Poisson counts. */
  #goals(share: number, goalsMax: number): { score: Score; chance: number }[] {
    if (share === 0) return [{ score: [0, 0], chance: 1 }];
    const [homeRate, awayRate] = [this.#model.home * share, this.#model.away * share];
    const all: { score: Score; chance: number }[] = [];
    for (
      let home = 0, ofHome = Math.exp(-homeRate - awayRate);
      home <= goalsMax;
      ofHome *= homeRate / ++home
    ) {
      for (let away = 0, chance = ofHome; home + away <= goalsMax; chance *= awayRate / ++away)
        all.push({ score: [home, away], chance });
    }
    return all;
  }
}

function plus(one: Score, other: Score): Score {
  return [one[0] + other[0], one[1] + other[1]];
}
