// Expected goals for a match without odds, from earlier results. Such prices are for play money: they know no news.
import type { Score } from "./match.ts";

export interface Played {
  readonly at: number;
  /** Keys of the two sides. */
  readonly sides: readonly [string, string];
  readonly score: Score;
}

/** Goals of the home side and the visitors in a usual league. They count as `LEAGUE_PRIOR` matches. */
const USUAL_GOALS = [1.5, 1.2] as const;
const LEAGUE_PRIOR = 30;
/** Each side begins with so many matches of an average team, which pulls it to the mean. */
const SIDE_PRIOR = 4;
const HALF_LIFE_MS = 240 * 86_400_000;
/** Results older than this would have a tenth of the weight, and are left out. */
export const HISTORY_MS = 730 * 86_400_000;
const ROUNDS = 8;
const RATE_MIN = 0.15;
const RATE_MAX = 5;

/**
 * Rates the attack and the defence of each side by the results before `until`. A side's expected goals are the
 * league's mean at home or away × its attack × the other side's defence.
 */
export function rateSides(results: readonly Played[], until: number): (home: string, away: string) => Score {
  const played = results
    .filter(({ at }) => at < until && at > until - HISTORY_MS)
    .map((match) => ({ ...match, weight: 0.5 ** ((until - match.at) / HALF_LIFE_MS) }));
  const matches = played.reduce((sum, { weight }) => sum + weight, LEAGUE_PRIOR);
  const meanOf = (side: 0 | 1) =>
    played.reduce((sum, { score, weight }) => sum + score[side] * weight, USUAL_GOALS[side] * LEAGUE_PRIOR) /
    matches;
  const means = [meanOf(0), meanOf(1)] as const;
  const prior = (SIDE_PRIOR * (means[0] + means[1])) / 2;
  const tallies = played.flatMap(({ sides: [home, away], score, weight }) => [
    { attack: home, defence: away, goals: score[0] * weight, mean: means[0] * weight },
    { attack: away, defence: home, goals: score[1] * weight, mean: means[1] * weight },
  ]);
  const ratings = { attack: new Map<string, number>(), defence: new Map<string, number>() };
  const rate = (own: "attack" | "defence", other: "attack" | "defence"): void => {
    const sums = new Map<string, { goals: number; expected: number }>();
    for (const tally of tallies) {
      const sum = sums.get(tally[own]) ?? { goals: prior, expected: prior };
      sum.goals += tally.goals;
      sum.expected += tally.mean * (ratings[other].get(tally[other]) ?? 1);
      sums.set(tally[own], sum);
    }
    for (const [side, { goals, expected }] of sums) ratings[own].set(side, goals / expected);
  };
  for (let round = 0; round < ROUNDS; round++) {
    rate("attack", "defence");
    rate("defence", "attack");
  }
  const goalsOf = (mean: number, side: string, opponent: string): number => {
    const goals = mean * (ratings.attack.get(side) ?? 1) * (ratings.defence.get(opponent) ?? 1);
    return Math.round(Math.min(RATE_MAX, Math.max(RATE_MIN, goals)) * 100) / 100;
  };
  return (home, away) => [goalsOf(means[0], home, away), goalsOf(means[1], away, home)];
}
