// A source's prices as the book takes them, and the test that catches prices which were misread.
import type { MarketKind } from "@quorumbook/betting-core";
import {
  implausibleOdds,
  marketNamed,
  oneSidedFault,
  refusesSureWins,
} from "@quorumbook/betting-core/internal";
import type { Rules } from "@quorumbook/client";
import type { Market, Sport } from "../match.ts";

const ODDS_UNITS = 10_000;
const QUARTERS = 4;
const ODDS_MIN = 1.01;
const ODDS_MAX = 1000;
/** Even odds of 1.01 on both sides need no higher power. */
const POWER_MAX = 128;
const HALVINGS = 52;

/** Rounds down to the tick and to 1000. Odds below 1.01 are not offered. @param tick in 1/10 000 */
export function roundedOdds(odds: Market["odds"], tick: number): (number | null)[] {
  return odds.map((price) => {
    const units = Math.floor((Math.min(price ?? 0, ODDS_MAX) * ODDS_UNITS + 1e-6) / tick) * tick;
    return units < ODDS_MIN * ODDS_UNITS ? null : units / ODDS_UNITS;
  });
}

/**
 * Gives a whole market another overround, in basis points. All odds are raised to one power, so long odds carry more
 * of it, as they do in the book's model. A market that lacks a price stays as it is.
 */
export function withOverround({ type, line, odds }: Market, overroundBp: number | undefined): Market["odds"] {
  const chances = odds.flatMap((price) => (price !== null && price > 1 ? 1 / price : []));
  const sum = (marketNamed(type)?.winners(line ?? 1) ?? 1) * (1 + (overroundBp ?? 0) / ODDS_UNITS);
  if (overroundBp === undefined || chances.length < odds.length || chances.length <= sum) return odds;
  let [low, high] = [0, POWER_MAX];
  for (let step = 0; step < HALVINGS; step++) {
    const power = (low + high) / 2;
    if (chances.reduce((total, chance) => total + chance ** power, 0) > sum) low = power;
    else high = power;
  }
  return chances.map((chance) => chance ** -high);
}

/** Why no bookmaker would offer these prices; undefined if one might. With its rules, a book may refuse any sure win. */
export function implausible(
  { type, line, odds }: Market,
  rules: Partial<Rules> = {},
): { code: string; text: string } | undefined {
  const units = odds.map((price) => (price ?? 0) * ODDS_UNITS);
  const wrong = implausibleOdds(units, marketNamed(type)?.winners(line ?? 1) ?? 1, refusesSureWins(rules));
  return wrong && { ...wrong, text: `the chances of ${marketInWords({ type, line, odds })} ${wrong.text}` };
}

/** Why the sport cannot have this market, as when a source counts points where the book counts sets. */
export function oneSided(
  { type, line, period }: Market,
  sport: Sport = "football",
): { code: string; text: string } | undefined {
  const kind = {
    type,
    ...(line !== undefined && { line: line * QUARTERS }),
    ...(period !== undefined && { period }),
  };
  const wrong = oneSidedFault(kind as MarketKind, sport);
  return wrong && { code: "one_sided", text: wrong.message.replace(/\.$/, "") };
}

/** `total 2.5 at 1.9 1.95`. */
export function marketInWords({ type, line, period, odds }: Market): string {
  const prices = odds.map((price) => price ?? "-").join(" ");
  return `${[type, line, period].filter((part) => part !== undefined).join(" ")} at ${prices}`;
}

/** The largest stake that each outcome of a new market takes: the house may lose `limit` on it. */
export function stakeMaxOf(odds: Market["odds"], limit: number): number | undefined {
  const longest = Math.max(...odds.map((price) => price ?? 0));
  return longest > 1 ? Math.floor(limit / (longest - 1)) : undefined;
}
