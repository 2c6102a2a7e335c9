// The question and the outcomes of a market, in words.

import type { MarketKind, Period } from "../kernel/games/market-kind.ts";
import { lineOf, QUARTERS } from "./market-kind.ts";
import { MARKETS } from "./market-types.ts";
import type { Sport } from "./sport.ts";

const PERIOD_NAMES: Record<Period, string> = {
  firstHalf: "first half",
  withOvertime: "with overtime",
  sets: "sets",
};

/** Such as `Arsenal – Chelsea: Total 2.5, first half`. */
export function questionOf(kind: MarketKind, fixtureName: string, sport: Sport = "football"): string {
  const title = MARKETS[kind.type].title(lineOf(kind) / QUARTERS, sport);
  return `${fixtureName}: ${title}${kind.period === undefined ? "" : `, ${PERIOD_NAMES[kind.period]}`}`;
}

/** The labels of the outcomes, in the order of their odds and grades. */
export function outcomeNames(kind: MarketKind, participants: readonly string[]): string[] {
  return MARKETS[kind.type].outcomes(participants, lineOf(kind) / QUARTERS);
}
