// Turns a bookmaker's odds into chances by Shin's method, which puts more of the margin on long odds.

import { checkList } from "../kernel/base/arguments.ts";
import { ODDS_SCALE } from "../kernel/base/units.ts";

/** This many halvings narrow an interval of length 1 to the last bit of a double. */
const HALVINGS = 52;

/**
 * Returns the chances behind the odds of all outcomes of a market with one winner. They sum to 1.
 *
 * @param odds in ten-thousandths, each above 10 000
 */
export function removeMargin(odds: readonly number[]): number[] {
  checkList(odds, "odds", "a list of ten-thousandths, such as [19_000, 19_500]");
  const implied = odds.map((price) => ODDS_SCALE / price);
  const booksum = sumOf(implied);
  if (booksum <= 1) return implied.map((chance) => chance / booksum);
  // z is the share of the money that Shin's bookmaker expects from insiders.
  const chancesAt = (z: number): number[] =>
    implied.map((each) => (Math.sqrt(z * z + (4 * (1 - z) * each * each) / booksum) - z) / (2 * (1 - z)));
  return chancesAt(lastAbove((z) => sumOf(chancesAt(z)), 1));
}

/** Returns the largest x from 0 to 1 at which a falling function is still above the target, or 0. */
export function lastAbove(falling: (x: number) => number, target: number): number {
  let low = 0;
  let high = 1;
  for (let round = 0; round < HALVINGS; round++) {
    const middle = (low + high) / 2;
    if (falling(middle) > target) low = middle;
    else high = middle;
  }
  return low;
}

export function sumOf(values: readonly number[]): number {
  let sum = 0;
  for (const value of values) sum += value;
  return sum;
}
