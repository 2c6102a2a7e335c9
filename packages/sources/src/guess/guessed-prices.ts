// A guess as prices: expected goals in football, and fair odds in other sports.
//
// The World Cup of 2026 was replayed from the commits of openfootball's project worldcup.json, through the feed and a
// book in memory. The feed asked three times at noon of each day. Before the first match, `quorumbook ratings` read the
// results up to 9 June 2026 from martj42/international_results. Neither source is part of this project, and no constant
// was fitted to this tournament. At the last prices of all 104 matches, without their overround, the log loss of home,
// draw and away after 90 minutes was 0.906. One price for all had 1.074 from 1.5 and 1.2 expected goals, and 1.073 from
// the tournament's own frequencies. All 32 markets on who goes through were opened and settled without a person.
//
// On the example season, which begins without any result, prices-from-results.test.ts requires a log loss below 0.98.
// The season's own frequencies give 1.053.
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
