// What a red card does to the rest of a match. README.md in this folder says how it was measured.

import type { Score } from "../kernel/base/refusal-details.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { lowerQuote, type MarketQuote, type PriceOptions, quoteMarkets } from "./price-markets.ts";
import type { MatchModel } from "./scores.ts";

/**
 * The factors on the rates of goals of the side with ten players and of that with eleven: on average, for a mild card and
 * for a severe one. A customer sees who went off and how the sides respond, so prices must be right for all three.
 */
const EFFECTS = [
  { ten: 0.61, eleven: 1.56 },
  { ten: 0.7, eleven: 1.35 },
  { ten: 0.52, eleven: 1.85 },
];

/** Too few matches have a second red card to measure what it does. */
export function canAllowFor([home, away]: Score = [0, 0]): boolean {
  return home + away <= 1;
}

/** The models that may be right after cards that {@link canAllowFor} accepts, the likeliest first. */
export function modelsAfter(model: MatchModel, [home, away]: Score = [0, 0]): MatchModel[] {
  if (home === away) return [model];
  return EFFECTS.map(({ ten, eleven }) => ({
    home: model.home * (home > away ? ten : eleven),
    away: model.away * (home > away ? eleven : ten),
    closeness: model.closeness,
  }));
}

/** Each market's lowest quote among all models that may be right after these cards, at any of these moments. */
export function lowestQuotes(
  model: MatchModel,
  redCards: Score | undefined,
  kinds: readonly MarketKind[],
  moments: readonly PriceOptions[],
): MarketQuote[] {
  return modelsAfter(model, redCards)
    .flatMap((rates) => moments.map((options) => quoteMarkets(rates, kinds, options)))
    .reduce((lowest, quotes) => lowest.map((quote, place) => lowerQuote(quote, quotes[place]!)));
}
