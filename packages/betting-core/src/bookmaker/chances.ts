// Reads the opening chances of a question with moving odds.

import { BASIS_POINTS } from "../kernel/base/units.ts";

import * as read from "./readers.ts";

/** Chances that are rounded to whole percents, such as three times 0.33, each miss by up to this much. */
const ROUNDING = 0.005;

export const readChances: read.Reader<number[]> = (value, name) =>
  read.list(readChance, "a list, such as [0.7, 0.3]")(value, name);

/** @returns basis points that add up exactly */
export function priorOf(chances: readonly number[], answers: readonly string[]): number[] {
  if (chances.length !== answers.length)
    throw new RangeError(`ask: chances must have ${answers.length} numbers, for ${answers.join(", ")}.`);
  const sum = chances.reduce((total, chance) => total + chance, 0);
  if (Math.abs(sum - 1) > ROUNDING * chances.length)
    throw new RangeError(`ask: chances must add up to 1, not ${Number(sum.toFixed(4))}.`);
  const prior = chances.map((chance) => Math.max(1, Math.round((chance / sum) * BASIS_POINTS)));
  prior[prior.indexOf(Math.max(...prior))]! += prior.reduce((rest, points) => rest - points, BASIS_POINTS);
  return prior;
}

function readChance(value: unknown, name: string): number {
  if (typeof value === "number" && value >= 1 / BASIS_POINTS && value < 1) return value;
  throw read.mistake(name, "a chance from 0.0001 to below 1, such as 0.7 for 70 %", value, "number");
}
