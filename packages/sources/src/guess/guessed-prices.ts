// A guess as prices: expected goals in football, and fair odds in other sports.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Market, Score, Sport } from "../match.ts";
import { expectedShare } from "./elo.ts";
import type { Guess } from "./history.ts";

/** At this lead a side scores e times as much. The model's share of the points is then close to Elo's. */
const POINTS_PER_E = 520;
/** Unequal sides score more together, so equal ones stay below the competition's mean. */
const EVEN_MATCH = 0.95;
const RATE_MIN = 0.15;
const RATE_MAX = 5;
/** With a wide overround, a clearer favourite would have no price. */
const SHARE_MAX = 0.95;

export function expectedGoalsOf({ lead, goals }: Guess): Score {
  const rateAt = (own: number): number => {
    const rate = ((EVEN_MATCH * goals) / 2) * Math.exp(own / POINTS_PER_E);
    return Math.round(Math.min(RATE_MAX, Math.max(RATE_MIN, rate)) * 100) / 100;
  };
  return [rateAt(lead), rateAt(-lead)];
}

/** The standard markets of a sport without a model of goals, with no overround. */
export function fairMarketsOf(sport: Sport, { lead }: Guess): Market[] {
  const { markets, drawChance } = SPORT[sport];
  const share = Math.min(SHARE_MAX, Math.max(1 - SHARE_MAX, expectedShare(lead)));
  const draw = drawChance * 4 * share * (1 - share);
  // A draw returns the stakes on the winner, so both markets have the same ratio of the sides.
  const chances = { winner: [share, 1 - share], "1x2": [share * (1 - draw), draw, (1 - share) * (1 - draw)] };
  return markets === "goalModel"
    ? []
    : markets.map((type) => ({ type, odds: chances[type].map((chance) => 1 / chance) }));
}

/** Where the prices come from, for a preview. */
export function guessInWords({ results, hasRating }: Guess): string {
  return `from ${hasRating ? "ratings and " : ""}${results} ${results === 1 ? "result" : "results"}`;
}
