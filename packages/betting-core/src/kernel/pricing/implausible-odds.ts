// The test that catches prices which no bookmaker would offer: a misplaced point, or an exchange without offers.

import { ODDS_SCALE } from "../base/units.ts";

const CHANCES_MIN = 0.9;
const CHANCES_MAX = 2;
const ROUNDING = 1e-9;

export interface Implausible {
  readonly code: "sure_win" | "odds_too_low";
  /** It continues "the chances of these odds". */
  readonly text: string;
}

/** Play money may have boosted odds. */
export function refusesSureWins(rules: {
  readonly payments?: string;
  readonly refuseImplausibleOdds?: boolean;
}): boolean {
  return rules.payments === "cashier" && rules.refuseImplausibleOdds === true;
}

/** `odds` are in ten-thousandths, with 0 for one that is not offered. Only a whole market can be judged. */
export function implausibleOdds(
  odds: readonly number[],
  places: number,
  refusesSureWin = false,
): Implausible | undefined {
  if (odds.length < 2 || odds.includes(0)) return undefined;
  const sum = odds.reduce((total, price) => total + ODDS_SCALE / price, 0) / places;
  const sumsTo = `sum to ${Math.round(sum * 1000) / 10} %`;
  if (sum < (refusesSureWin ? 1 : CHANCES_MIN) - ROUNDING)
    return { code: "sure_win", text: `${sumsTo}: a sure win for bettors` };
  return sum > CHANCES_MAX + ROUNDING
    ? { code: "odds_too_low", text: `${sumsTo}, and may be 200 % at most` }
    : undefined;
}
