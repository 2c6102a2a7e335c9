// Odds for the markets of a match, with a margin.

import { checkList, checkObject } from "../kernel/base/arguments.ts";
import { exp, ln } from "../kernel/base/numbers/elementary.ts";
import { BASIS_POINTS, CERTAIN, type Odds, ODDS_MAX, ODDS_SCALE, trusted } from "../kernel/base/units.ts";
import type { MarketChances } from "../kernel/base/values.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { gradeChancesAt } from "./chances.ts";
import { lastAbove, sumOf } from "./remove-margin.ts";
import { KICK_OFF, type MatchModel, type MatchMoment } from "./scores.ts";

/** The margin and the moment of {@link priceMarkets}. */
export interface PriceOptions {
  /** The overround is in basis points, 0 to 5 000. A function gives each market its own. */
  readonly overroundBp: number | ((kind: MarketKind) => number);
  /** This is absent before the match. */
  readonly now?: MatchMoment;
}

/** The odds of a market, and the chances behind them. */
export interface MarketQuote {
  readonly odds: (Odds | null)[];
  readonly chances: MarketChances;
}

/** Odds move in steps of 0.01. */
const TICK = 100;
/** A less likely outcome is not offered. */
const CHANCE_MIN = 1e-9;

/**
 * Returns the odds of each market's outcomes, in ten-thousandths. No price exceeds its fair odds, so no set of bets wins
 * at every score. An outcome is null if its odds are below 1.01, if it cannot win, or if the model does not price it.
 *
 * @example
 * const model = { home: 1.7063, away: 1.0664, closeness: 0.9208 };
 * priceMarkets(model, [{ type: "bothScore" }], { overroundBp: 500 }); // [[17_400, 20_900]]
 */
export function priceMarkets(
  model: MatchModel,
  kinds: readonly MarketKind[],
  options: PriceOptions,
): (Odds | null)[][] {
  checkObject(model, "model", "a model, as fitMatch gives it", "home", "away");
  checkList(kinds, "kinds", 'a list, such as [{ type: "1x2" }]');
  checkObject(options, "options", "an object such as { overroundBp: 500 }", "overroundBp");
  return quoteMarkets(model, kinds, options).map(({ odds }) => odds);
}

/** Works like {@link priceMarkets}, and adds the chances behind each market's odds. Sales are priced by them. */
export function quoteMarkets(
  model: MatchModel,
  kinds: readonly MarketKind[],
  { overroundBp, now = KICK_OFF }: PriceOptions,
): MarketQuote[] {
  const chancesOf = gradeChancesAt(model, now);
  const scaled = (chance: number): number => Math.floor(chance * CERTAIN);
  return kinds.map((kind) => {
    const { returned, wins } = chancesOf(kind);
    return {
      odds: addMargin(wins, typeof overroundBp === "number" ? overroundBp : overroundBp(kind)),
      chances: { returned: scaled(returned), wins: wins.map(scaled) },
    };
  });
}

/** Returns a quote at which no bet pays more, and none sells for more, than at either of these two. */
export function lowerQuote(one: MarketQuote, other: MarketQuote): MarketQuote {
  const returned = Math.min(one.chances.returned, other.chances.returned);
  const winsOf = ({ chances }: MarketQuote, position: number): number =>
    Math.floor((chances.wins[position]! * (CERTAIN - chances.returned)) / Math.max(1, CERTAIN - returned));
  return {
    odds: one.odds.map((odds, position) => {
      const others = other.odds[position] ?? null;
      return odds === null || (others !== null && odds < others) ? odds : others;
    }),
    chances: {
      returned,
      wins: one.odds.map((_, position) => Math.min(winsOf(one, position), winsOf(other, position))),
    },
  };
}

/** Rounds decimal odds down to 0.01, and caps them at 1000.00. Odds below 1.01 are not offered, and give null. */
export function offeredOdds(decimal: number): Odds | null {
  const odds = Math.min(ODDS_MAX, Math.floor(decimal * (ODDS_SCALE / TICK)) * TICK);
  return odds > ODDS_SCALE ? trusted<Odds>(odds) : null;
}

/** The odds are chance^−k, with one k ≤ 1 for the market. So long odds carry more of the margin. */
function addMargin(chances: readonly number[], overroundBp: number): (Odds | null)[] {
  const logs = chances.filter((chance) => chance > 0).map(ln);
  const target = sumOf(chances) * (1 + overroundBp / BASIS_POINTS);
  const power = overroundBp === 0 ? 1 : lastAbove((k) => sumOf(logs.map((log) => exp(k * log))), target);
  return chances.map((chance) =>
    chance <= CHANCE_MIN ? null : offeredOdds(power === 1 ? 1 / chance : exp(-power * ln(chance))),
  );
}
