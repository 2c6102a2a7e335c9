// Takes the overround out of a market's odds.

import { exp, ln } from "../kernel/base/numbers/elementary.ts";
import { CERTAIN, ODDS_SCALE } from "../kernel/base/units.ts";

/** Newton's method has found the power to the last bit by then, also for 32 outcomes at 1.01. */
const ROUNDS = 24;

/**
 * Returns the chance of one outcome, in hundred-millionths. It is (1 ÷ odds)^k, with the one k ≥ 1 at which the chances
 * of all outcomes sum to the places. Long odds carry most of an overround, so dividing by the sum would overrate them.
 * A customer would then gain by selling a bet that has all but lost. The power is the inverse of the model's own margin.
 *
 * @param all the odds of all outcomes that can win, in ten-thousandths; `own` is one of them
 */
export function chanceBehind(own: number, all: readonly number[], places: number): number {
  const logs = all.map((odds) => ln(ODDS_SCALE / odds));
  let power = 1;
  for (let round = 0; round < ROUNDS; round++) {
    let [excess, slope] = [0 - places, 0];
    for (const log of logs) {
      const chance = exp(power * log);
      excess += chance;
      slope -= chance * log;
    }
    const next = Math.max(1, power + excess / slope);
    // Further rounds would give exactly the same bits.
    if (next === power) break;
    power = next;
  }
  return Math.round(exp(power * ln(ODDS_SCALE / own)) * CERTAIN);
}
