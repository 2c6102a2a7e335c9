// The model of a fixture: what it is fitted to, its margins, and the markets that it opens by itself.

import type { Rules } from "../all-features/rules.ts";
import { checkObject } from "../kernel/base/arguments.ts";
import { present } from "../kernel/base/present.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { QUARTERS } from "../markets/market-kind.ts";
import { MARKETS } from "../markets/market-types.ts";
import { chancesAt } from "./chances.ts";
import { type ModelSource, type PricedMarket, sourceFault } from "./model-source.ts";
import { KICK_OFF, type MatchModel } from "./scores.ts";

/** The model that a trader asks for. It has either `from` or `expectedGoals`. */
export interface ModelRequest {
  readonly from?: readonly PricedMarket[];
  readonly expectedGoals?: readonly [number, number];
  /** This overround applies before the match. It is in basis points, and 600 by default. */
  readonly overroundBp?: number;
  /** This overround applies in play. It is 900 by default. */
  readonly inPlayOverroundBp?: number;
  /** The model gives no prices for this long after a change of the score. The default is 20 000. */
  readonly pauseMs?: number;
  /** Whether it follows from earlier results alone, and so knows no news; from version 4 on. */
  readonly guessed?: boolean;
}

/** A model as its fixture holds it. */
export type FixtureModel = ModelSource &
  Required<Omit<ModelRequest, "from" | "expectedGoals" | "guessed">> &
  Pick<ModelRequest, "guessed">;

/** Prices that come from results alone are often wrong, so they need a wide overround. */
export const GUESSED_OVERROUND_BP = 1_500;

const IN_PLAY_OVERROUND_BP = 900;
const OVERROUND_BP_MAX = 5_000;
const PAUSE_MS_MAX = 600_000;
/**
 * The odds of a result say little about the number of goals. A model of those alone gives markets on goals this
 * overround at least.
 */
const GOALS_UNKNOWN_BP = 1_500;

/** Returns the model with its defaults and in a fixed order of fields, or why it is refused. It may still have no fit. */
export function fixtureModel(asked: ModelRequest): FixtureModel | FieldFault {
  checkObject(asked, "The request", "an object with from or expectedGoals");
  const { overroundBp = 600, inPlayOverroundBp = IN_PLAY_OVERROUND_BP, pauseMs = 20_000 } = asked;
  const source = sourceOf(asked);
  if (source === undefined) return { path: "from", message: "Give either from or expectedGoals." };
  for (const [path, value] of Object.entries({ overroundBp, inPlayOverroundBp })) {
    if (value > OVERROUND_BP_MAX) return { path, message: `Must be 0 to ${OVERROUND_BP_MAX}.` };
  }
  if (pauseMs > PAUSE_MS_MAX) return { path: "pauseMs", message: `Must be 0 to ${PAUSE_MS_MAX}.` };
  return (
    sourceFault(source) ?? {
      ...source,
      overroundBp,
      inPlayOverroundBp,
      pauseMs,
      ...present("guessed", asked.guessed),
    }
  );
}

/** Older programs and books have no mark. Their guesses are the expected goals with exactly that wide overround. */
export function isGuessed(model: {
  readonly expectedGoals?: readonly number[];
  readonly overroundBp?: number;
  readonly guessed?: boolean;
}): boolean {
  return model.guessed ?? (model.expectedGoals !== undefined && model.overroundBp === GUESSED_OVERROUND_BP);
}

function sourceOf({ from, expectedGoals }: ModelRequest): ModelSource | undefined {
  if (from === undefined) return expectedGoals && { expectedGoals: [...expectedGoals] };
  if (expectedGoals !== undefined) return undefined;
  return {
    from: from.map(({ type, line, period, odds }) => ({
      type,
      ...present("line", line),
      ...present("period", period),
      odds: [...odds],
    })),
  };
}

/** Whether the book may offer thin prices where it only guesses. A sharp customer wins from those, so the money must be play money. */
export function allowsThinGuesses(rules: Pick<Rules, "payments" | "overroundBp"> | null): boolean {
  return rules?.payments === "none" && rules.overroundBp !== undefined;
}

/** Returns the overround of one market, in basis points. @param mayBeThin see `allowsThinGuesses` */
export function overroundOf(
  model: FixtureModel,
  { type }: MarketKind,
  isInPlay: boolean,
  mayBeThin: boolean,
): number {
  const overroundBp = isInPlay ? model.inPlayOverroundBp : model.overroundBp;
  if (mayBeThin) return overroundBp;
  if (knowsNoGoals(model) && MARKETS[type].followsGoals) return Math.max(overroundBp, GOALS_UNKNOWN_BP);
  if (model.guessed !== true) return overroundBp;
  return Math.max(overroundBp, isInPlay ? IN_PLAY_OVERROUND_BP : GUESSED_OVERROUND_BP);
}

/** Whether `allowsThinGuesses` changes any of the model's prices. */
export function hasThinGuess(model: FixtureModel): boolean {
  return model.guessed === true || knowsNoGoals(model);
}

function knowsNoGoals(model: FixtureModel): boolean {
  return "from" in model && model.from.length === 1;
}

/** Returns the twenty usual markets of a match. Their lines lie around those at which both outcomes are equally likely. */
export function standardMarkets(model: MatchModel): MarketKind[] {
  checkObject(model, "model", "a model, as fitMatch gives it", "home", "away");
  const chancesOf = chancesAt(model, KICK_OFF);
  /** The chance of the first outcome moves one way with the line, so the search stops where it passes a half. */
  const fairLine = (kind: MarketKind, start: number, step: number): number => {
    const miss = (line: number): number => Math.abs((chancesOf({ ...kind, line })[0] as number) - 0.5);
    let line = start;
    for (const move of [step, -step]) {
      while ((kind.type !== "total" || line + move > 0) && miss(line + move) < miss(line)) line += move;
    }
    return line;
  };
  const period = "firstHalf";
  const half = QUARTERS / 2;
  const goals = Math.floor(model.home + model.away) * QUARTERS + half;
  const lowest = Math.max(half, fairLine({ type: "total" }, goals, QUARTERS) - 2 * QUARTERS);
  const early = Math.max(half, Math.floor(goals / 2 / QUARTERS) * QUARTERS - half);
  // Adding 0 turns -0 into 0.
  const handicap = fairLine({ type: "handicap" }, Math.round((model.away - model.home) * QUARTERS) + 0, 1);
  const wholeGoals = Math.max(1, Math.round(Math.abs(handicap) / QUARTERS)) * (handicap > 0 ? 1 : -1);
  return [
    { type: "1x2" },
    { type: "doubleChance" },
    { type: "drawNoBet" },
    ...[0, 1, 2, 3, 4].map((more): MarketKind => ({ type: "total", line: lowest + more * QUARTERS })),
    ...[-half, 0, half].map((step): MarketKind => ({ type: "handicap", line: handicap + step })),
    { type: "europeanHandicap", line: wholeGoals * QUARTERS },
    { type: "bothScore" },
    { type: "correctScore" },
    { type: "halfFull" },
    { type: "1x2", period },
    { type: "doubleChance", period },
    { type: "total", line: early, period },
    { type: "total", line: early + QUARTERS, period },
    { type: "bothScore", period },
  ];
}
