// Matches that the book prices with its match model.
import { marketNamed } from "@quorumbook/betting-core/internal";
import {
  fairChances,
  fitMatch,
  type ModelSource,
  priceMarkets,
  QUARTERS,
  standardMarkets,
} from "@quorumbook/betting-core";
import type { Market, Match, Score } from "../match.ts";
import { implausible } from "./quoted-markets.ts";

const ODDS_UNITS = 10_000;
const CHANCE_MIN = 0.001;

export type Model =
  | { readonly expectedGoals: Score; readonly overroundBp: number; readonly guessed?: true }
  | { readonly from: readonly Pick<Market, "type" | "line" | "odds">[] };

/** A model from the source's own prices: home, draw, away and a total, or the first alone. Undefined without a fit. */
export function modelOfOdds({ markets = [] }: Match): Model | undefined {
  const priced = (wanted: string) =>
    markets
      .filter(
        ({ type, period, odds }) =>
          type === wanted && period === undefined && odds.every((price) => (price ?? 0) > 1),
      )
      .filter((market) => implausible(market) === undefined)
      .map(({ type, line, odds }) => ({
        type,
        ...(line !== undefined && { line }),
        odds: odds.map(toFourPlaces),
      }))
      .slice(0, 1);
  const [result, total] = [priced("1x2"), priced("total")];
  if (result.length === 0) return undefined;
  return [{ from: [...result, ...total] }, { from: result }].find(
    (model) => fitMatch(sourceOf(model)) !== undefined,
  );
}

/** What the model will offer on home, draw and away. */
export function openingOdds(model: Model & { readonly overroundBp: number }): (number | null)[] {
  const fit = fitMatch(sourceOf(model));
  const [odds = []] = fit === undefined ? [] : priceMarkets(fit, [{ type: "1x2" }], model);
  return odds.map((price) => price && price / ODDS_UNITS);
}

/** The standard markets. A source without half-time scores gets none that needs one. */
export function marketsOfModel(model: Model, hasHalfTime: boolean): Omit<Market, "odds">[] {
  const fit = fitMatch(sourceOf(model));
  return (fit === undefined ? [] : standardMarkets(fit))
    .filter(
      ({ type, period }) =>
        hasHalfTime || (period === undefined && marketNamed(type)?.gradedBy !== "bothScores"),
    )
    .map(({ type, line, period }) => ({ type, line: line && line / QUARTERS, period }));
}

/** The fair odds of going through in a second leg. @param lead the home side's, in goals of the first leg */
export function tieMarketOf(model: Model, lead: number): Market | undefined {
  const fit = fitMatch(sourceOf(model));
  if (fit === undefined) return undefined;
  const [win = 0, draw = 1] = fairChances(fit, { type: "1x2" });
  const [alone = 0] = fairChances(fit, { type: "winner" });
  const [ahead = 0, level = 0] =
    lead === 0 ? [win, draw] : fairChances(fit, { type: "europeanHandicap", line: lead * QUARTERS });
  // Level goals lead to the same extra time as a draw does in a single match.
  const chance = Math.min(1 - CHANCE_MIN, Math.max(CHANCE_MIN, ahead + (level * (alone - win)) / draw));
  return { type: "winner", odds: [1 / chance, 1 / (1 - chance)] };
}

function toFourPlaces(price: number | null): number {
  return Math.round(Math.min(price ?? 0, 1000) * ODDS_UNITS) / ODDS_UNITS;
}

function sourceOf(model: Model): ModelSource {
  if ("expectedGoals" in model) return { expectedGoals: model.expectedGoals };
  const from = model.from.map(({ type, line, odds }) => ({
    type,
    ...(line !== undefined && { line: line * QUARTERS }),
    odds: odds.map((price) => Math.round((price ?? 0) * ODDS_UNITS)),
  }));
  return { from } as ModelSource;
}
