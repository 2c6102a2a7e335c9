// Whether quoted prices let a bettor win for sure by backing every outcome.

import { mulDivCeil } from "../base/numbers/mul-div.ts";
import { CERTAIN, ODDS_SCALE } from "../base/units.ts";

/** `odds` are those of the outcomes that were not withdrawn, with 0 for one that is not offered. */
export function isArbitrage(odds: readonly number[], places: number): boolean {
  let chances = 0;
  for (const price of odds) chances += price === 0 ? CERTAIN : mulDivCeil(CERTAIN, ODDS_SCALE, price);
  return chances < places * CERTAIN;
}
