// Long odds come in round steps, such as 13 and 67, so that they are quick to read and fit a button.

import { ODDS_SCALE } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { flagRule, type Rule } from "../../kernel/house/rule-list.ts";

export interface WithLadderRules {
  /** The model's prices above 10 are rounded down to a ladder; from version 7 on. */
  readonly oddsLadder?: boolean;
}

export const oddsLadder: Rule<boolean> = flagRule(SINCE.oddsLadder);

/** The step that holds from these odds upwards. None takes more than 5 % off a price. */
const STEPS: readonly (readonly [from: number, step: number])[] = [
  [100 * ODDS_SCALE, 5 * ODDS_SCALE],
  [20 * ODDS_SCALE, ODDS_SCALE],
  [10 * ODDS_SCALE, ODDS_SCALE / 2],
];

export function onLadder(odds: number): number {
  const step = STEPS.find(([from]) => odds >= from)?.[1] ?? 1;
  return odds - (odds % step);
}
