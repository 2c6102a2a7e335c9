// What a match model is fitted to, and why a source or a moment is refused.

import { checkList, checkObject } from "../kernel/base/arguments.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import { ODDS_MAX, ODDS_SCALE } from "../kernel/base/units.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { kindFault } from "../markets/market-kind.ts";
import type { MatchMoment } from "./scores.ts";

/** A market with its odds from before the match, in ten-thousandths. */
export interface PricedMarket extends MarketKind {
  readonly odds: readonly number[];
}

/**
 * A model is fitted to the prices of `1x2` and a `total`, of a `handicap` and a `total`, or of `1x2` alone. Or it is
 * given the two rates of goals.
 */
export type ModelSource =
  { readonly from: readonly PricedMarket[] } | { readonly expectedGoals: readonly [number, number] };

/** No side is expected to score more goals than this. */
export const RATE_MAX = 8;
const FORMS = ["1x2,total", "handicap,total", "1x2"];

/** Says why this cannot be the source of a model. A valid source may still have no fit. */
export function sourceFault(source: ModelSource): FieldFault | undefined {
  checkObject(source, "source", "an object with from or expectedGoals");
  if (!("expectedGoals" in source))
    checkList(source.from, "source.from", "a list of markets with odds, unless source has expectedGoals");
  if ("expectedGoals" in source) {
    const rates: readonly number[] = source.expectedGoals;
    if (rates.length === 2 && rates.every((rate) => rate > 0 && rate <= RATE_MAX)) return undefined;
    return { path: "expectedGoals", message: `Must be two numbers above 0 and at most ${RATE_MAX}.` };
  }
  const types = source.from.map(({ type }) => type).toSorted();
  if (!FORMS.includes(types.join())) {
    return { path: "from", message: "Give 1x2 and a total, a handicap and a total, or 1x2 alone." };
  }
  for (const [position, market] of source.from.entries()) {
    const fault = marketFault(market);
    if (fault !== undefined) return { ...fault, path: `from.${position}.${fault.path}` };
  }
  return undefined;
}

/** Says why no match can have this minute and these scores. */
export function momentFault(moment: MatchMoment): FieldFault | undefined {
  checkObject(moment, "moment", "an object with minute and score");
  const { minute, score, halfTime } = moment;
  if (halfTime === undefined) return undefined;
  if (minute < 45) return { path: "minute", message: `Must be at least 45 after half-time, not ${minute}.` };
  if (halfTime[0] <= score[0] && halfTime[1] <= score[1]) return undefined;
  const message = `The half-time score ${halfTime.join("-")} is above the score ${score.join("-")}.`;
  return { path: "halfTime", message };
}

function marketFault(market: PricedMarket): FieldFault | undefined {
  if (market.period !== undefined) return { path: "period", message: "Give prices of the whole match." };
  const outcomes = market.type === "1x2" ? 3 : 2;
  const { odds } = market;
  if (odds.length === outcomes && odds.every((price) => price > ODDS_SCALE && price <= ODDS_MAX)) {
    return kindFault(market, 2);
  }
  return { path: "odds", message: `Must be ${outcomes} odds above 1 and at most 1000.` };
}
