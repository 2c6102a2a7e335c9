// Finds the model under which the given prices, without their margin, are fair.

import { gradeMarket } from "../markets/grade-market.ts";
import { exp, ln } from "../kernel/base/numbers/elementary.ts";
import { decidedShare, wonShare } from "./chances.ts";
import { type ModelSource, type PricedMarket, RATE_MAX, sourceFault } from "./model-source.ts";
import { removeMargin } from "./remove-margin.ts";
import { type Ending, finalScores, KICK_OFF, type MatchModel } from "./scores.ts";

/** An outcome whose chance the model must meet, with what each final score makes of a stake on it. */
interface Target {
  readonly logChance: number;
  readonly won: readonly number[];
  readonly decided: readonly number[];
}

/** A typical match has this closeness. It is used where the source says nothing about draws. */
const USUAL_CLOSENESS = 0.925;
const CLOSENESS_MIN = 0.6;
const CLOSENESS_MAX = 1.4;
/** The search starts at these logarithms of `home`, `away` and `closeness`. */
const START = [0.4, 0.2, -0.07];
const STEP_MAX = 0.5;
const ERROR_MAX = 1e-9;
const ROUNDS_MAX = 30;

/**
 * Fits the model of a football match. The result is the same on every machine.
 *
 * @returns undefined if the source has a {@link sourceFault}, or if no plausible match has these prices
 * @example
 * fitMatch({ from: [{ type: "1x2", odds: [19_500, 36_000, 41_000] }, { type: "total", line: 10, odds: [19_000, 19_500] }] });
 * // { home: 1.7063…, away: 1.0664…, closeness: 0.9208… }
 */
export function fitMatch(source: ModelSource): MatchModel | undefined {
  if (sourceFault(source) !== undefined) return undefined;
  if ("expectedGoals" in source) {
    return { home: source.expectedGoals[0], away: source.expectedGoals[1], closeness: USUAL_CLOSENESS };
  }
  const scores = finalScores(modelAt(START), KICK_OFF);
  // The order of the markets must not change the last bits of the fit.
  const markets = source.from[0]!.type === "total" ? source.from.toReversed() : source.from;
  const targets = markets.flatMap((market) => targetsOf(market, scores));
  // This is Newton's method. Two targets leave the closeness as it is.
  let logs = START.slice(0, targets.length);
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const model = modelAt(logs);
    const finals = finalScores(model, KICK_OFF);
    const equations = targets.map((target) => equationOf(target, finals, logs.length));
    if (equations.every((row) => Math.abs(row.at(-1)!) <= ERROR_MAX))
      return isPlausible(model) ? model : undefined;
    const step = solve(equations);
    const longest = Math.max(...step.map(Math.abs));
    if (!Number.isFinite(longest)) return undefined;
    logs = logs.map((log, unknown) => log + step[unknown]! * Math.min(1, STEP_MAX / longest));
  }
  return undefined;
}

function modelAt([home, away, closeness]: readonly number[]): MatchModel {
  return {
    home: exp(home!),
    away: exp(away!),
    closeness: closeness === undefined ? USUAL_CLOSENESS : exp(closeness),
  };
}

function isPlausible({ home, away, closeness }: MatchModel): boolean {
  return Math.max(home, away) <= RATE_MAX && closeness >= CLOSENESS_MIN && closeness <= CLOSENESS_MAX;
}

/** The chances of a market sum to 1, so one outcome is left out: the draw, or the second of two. */
function targetsOf(market: PricedMarket, scores: readonly Ending[]): Target[] {
  const chances = removeMargin(market.odds);
  const grades = scores.map((ending) => gradeMarket(market, ending, chances.length)!);
  return (chances.length === 3 ? [0, 2] : [0]).map((position) => ({
    logChance: ln(chances[position]!),
    won: grades.map((each) => wonShare(each[position]!)),
    decided: grades.map((each) => decidedShare(each[position]!)),
  }));
}

/**
 * Returns the derivatives of the logarithm of the target's chance, and then its error. A weight's logarithm is linear
 * in the
 * unknowns, so each derivative is a difference of two means: of home goals, of away goals, and of the gap.
 */
function equationOf(target: Target, finals: readonly Ending[], unknowns: number): number[] {
  const won = meansOf(target.won, finals);
  const decided = meansOf(target.decided, finals);
  const slopes = won.means.slice(0, unknowns).map((mean, unknown) => mean - decided.means[unknown]!);
  const chance = won.chance / decided.chance;
  return [...slopes, chance > 0 ? target.logChance - ln(chance) : Number.NaN];
}

function meansOf(shares: readonly number[], finals: readonly Ending[]): { chance: number; means: number[] } {
  let chance = 0;
  let home = 0;
  let away = 0;
  let gap = 0;
  for (let cell = 0; cell < finals.length; cell++) {
    const ending = finals[cell]!;
    const weight = ending.chance * shares[cell]!;
    chance += weight;
    home += weight * ending.score[0];
    away += weight * ending.score[1];
    gap += weight * Math.abs(ending.score[0] - ending.score[1]);
  }
  return { chance, means: [home / chance, away / chance, gap / chance] };
}

/** Solves linear equations by Gauss–Jordan elimination. Each row ends with its right side. */
function solve(equations: readonly (readonly number[])[]): number[] {
  let rows = [...equations];
  for (let column = 0; column < rows.length; column++) {
    const open = rows
      .slice(column)
      .toSorted((one, other) => Math.abs(other[column]!) - Math.abs(one[column]!));
    const pivot = open[0]!.map((value) => value / open[0]![column]!);
    rows = [...rows.slice(0, column), ...open].map((row, position) =>
      position === column ? pivot : row.map((value, at) => value - row[column]! * pivot[at]!),
    );
  }
  return rows.map((row) => row.at(-1)!);
}
