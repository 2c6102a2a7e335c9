// The chances of the scores of a football match: two Poisson counts, with a pull towards close results.

import type { Score } from "../kernel/base/refusal-details.ts";
import { sumOf } from "./remove-margin.ts";

/** A final score h–a has the weight home^h ÷ h! × away^a ÷ a! × closeness^|h − a|. */
export interface MatchModel {
  /** The home side scores at this rate of goals over the whole match. */
  readonly home: number;
  readonly away: number;
  /** Below 1, close results are more likely than two independent counts make them. */
  readonly closeness: number;
}

/** A moment says where a match in play stands. */
export interface MatchMoment {
  /** The minute may have a fraction. The second half begins at 45. */
  readonly minute: number;
  readonly score: Score;
  /** This is set once the first half is over. */
  readonly halfTime?: Score;
  /** The minutes that were announced as added to this half. Without them, it has 3 or 6. */
  readonly added?: number;
}

/** A way in which the match can end. It is also the facts that grade a market. */
export interface Ending {
  readonly state: "final";
  readonly score: Score;
  readonly halfTime?: Score;
  readonly chance: number;
}

export const KICK_OFF: MatchMoment = { minute: 0, score: [0, 0] };

/** Each side scores 0 to 15 more goals. */
const SIDE = 16;
const FIRST_HALF_SHARE = 0.45;
const SECOND_HALF_SHARE = 0.55;
/** A goal stays possible until the whistle, so an announced time never counts as less than this. */
const LAST_MOMENT_MINUTES = 0.1;

/** Returns the final scores, in the order of the goals to come: 0–0, 0–1, … 15–15. */
export function finalScores(model: MatchModel, now: MatchMoment): Ending[] {
  const { first, second } = sharesToCome(now);
  const homeWeights = poissonWeights(model.home * (first + second));
  const awayWeights = poissonWeights(model.away * (first + second));
  const lead = now.score[0] - now.score[1];
  // The pull counts from the closest score that is still possible, so that a huge lead cannot underflow.
  const nearest = Math.max(0, Math.abs(lead) - SIDE + 1);
  const pulls = [1];
  for (let gap = 1; gap < 2 * SIDE; gap++) pulls.push(pulls[gap - 1]! * model.closeness);
  const weights: number[] = [];
  for (let home = 0; home < SIDE; home++) {
    for (let away = 0; away < SIDE; away++) {
      weights.push(homeWeights[home]! * awayWeights[away]! * pulls[Math.abs(lead + home - away) - nearest]!);
    }
  }
  const sum = sumOf(weights);
  return weights.map((weight, cell) => ({ state: "final", score: scoreOf(cell, now), chance: weight / sum }));
}

/** Returns the half-time scores. Each has a `score` equal to its `halfTime`, which means nothing. */
export function halfTimeScores(finals: readonly Ending[], now: MatchMoment): Ending[] {
  if (now.halfTime !== undefined) {
    return [{ state: "final", score: now.halfTime, halfTime: now.halfTime, chance: 1 }];
  }
  const chances = new Float64Array(SIDE * SIDE);
  const splits = splitsOf(now);
  for (const [cell, { chance }] of finals.entries()) {
    forEachHalf(cell, splits, (half, share) => (chances[half]! += chance * share));
  }
  return Array.from(chances, (chance, half) => {
    const score = scoreOf(half, now);
    return { state: "final", score, halfTime: score, chance };
  });
}

/**
 * Pairs each final score with each result at half-time. One half-time score stands for all with the same result.
 *
 * @param counts for each of {@link halfTimeScores}, whether to count it
 */
export function bothScores(
  finals: readonly Ending[],
  now: MatchMoment,
  counts?: readonly boolean[],
): Ending[] {
  const { halfTime } = now;
  if (halfTime !== undefined) return counts?.[0] === false ? [] : finals.map((end) => ({ ...end, halfTime }));
  const splits = splitsOf(now);
  const lead = now.score[0] - now.score[1];
  const endings: Ending[] = [];
  for (const [cell, { score, chance }] of finals.entries()) {
    const shares = [0, 0, 0];
    const examples = [0, 0, 0];
    forEachHalf(cell, splits, (half, share) => {
      if (counts?.[half] === false) return;
      const result = 1 + Math.sign(lead + Math.floor(half / SIDE) - (half % SIDE));
      shares[result]! += share;
      examples[result] = half;
    });
    for (const [result, share] of shares.entries()) {
      if (share === 0) continue;
      endings.push({
        state: "final",
        score,
        halfTime: scoreOf(examples[result]!, now),
        chance: chance * share,
      });
    }
  }
  return endings;
}

/** Returns the shares of a match's goals that are still to come in each half. Stoppage time counts as 3 and 6 minutes. */
function sharesToCome({ minute, halfTime, added }: MatchMoment): { first: number; second: number } {
  const minutesLeft = (regular: number, usual: number): number =>
    added === undefined
      ? Math.max(1, regular + usual - minute)
      : Math.max(LAST_MOMENT_MINUTES, regular + added - minute);
  return halfTime === undefined
    ? { first: (FIRST_HALF_SHARE * minutesLeft(45, 3)) / 48, second: SECOND_HALF_SHARE }
    : { first: 0, second: (SECOND_HALF_SHARE * minutesLeft(90, 6)) / 51 };
}

function poissonWeights(rate: number): number[] {
  const weights = [1];
  for (let goals = 1; goals < SIDE; goals++) weights.push((weights[goals - 1]! * rate) / goals);
  return weights;
}

function scoreOf(cell: number, { score }: MatchMoment): Score {
  return [score[0] + Math.floor(cell / SIDE), score[1] + (cell % SIDE)];
}

/** `splits[n][k]` is the chance that k of n goals to come fall into the first half. */
function splitsOf(now: MatchMoment): number[][] {
  const { first, second } = sharesToCome(now);
  const early = first / (first + second);
  const splits = [[1]];
  for (let goals = 1; goals < SIDE; goals++) {
    const fewer = splits[goals - 1]!;
    splits.push(
      [...fewer, 0].map((chance, k) => chance * (1 - early) + (k === 0 ? 0 : fewer[k - 1]! * early)),
    );
  }
  return splits;
}

function forEachHalf(
  cell: number,
  splits: readonly (readonly number[])[],
  visit: (half: number, share: number) => void,
): void {
  const homeSplit = splits[Math.floor(cell / SIDE)]!;
  const awaySplit = splits[cell % SIDE]!;
  for (let home = 0; home < homeSplit.length; home++) {
    for (let away = 0; away < awaySplit.length; away++) {
      visit(home * SIDE + away, homeSplit[home]! * awaySplit[away]!);
    }
  }
}
