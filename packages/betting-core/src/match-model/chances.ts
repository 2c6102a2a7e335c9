// The chances of a market's outcomes. `gradeMarket` grades each score, so prices and results follow one rule.

import { checkList, checkObject } from "../kernel/base/arguments.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import type { Grade } from "../kernel/settlement/grade.ts";
import { gradeMarket } from "../markets/grade-market.ts";
import { asksWhoWon, placesOf } from "../markets/market-kind.ts";
import { outcomeNames } from "../markets/market-names.ts";
import { MARKETS } from "../markets/market-types.ts";
import {
  bothScores,
  type Ending,
  finalScores,
  halfTimeScores,
  KICK_OFF,
  type MatchModel,
  type MatchMoment,
} from "./scores.ts";

/** An outcome of a market. */
export interface ModelPick {
  readonly kind: MarketKind;
  /** The first outcome has position 0. */
  readonly position: number;
}

/** The chance that a market returns its stakes, and the chance that each outcome wins if it does not. */
interface GradeChances {
  readonly returned: number;
  readonly wins: number[];
}

/** Extra time lasts a third of a match. */
const EXTRA_TIME = 1 / 3;
const PERIODS: readonly (string | undefined)[] = [undefined, "firstHalf"];

/** Says whether the model prices this market of a match with two sides. */
export function isModelled(kind: MarketKind): boolean {
  checkObject(kind, "kind", 'a market, such as { type: "total", line: 10 }', "type");
  if (asksWhoWon(kind)) return kind.period === undefined && placesOf(kind) === 1;
  return PERIODS.includes(kind.period);
}

/**
 * Returns W ÷ (W + L) for each outcome, the inverse of its fair odds. W is the chance of winning and L that of losing;
 * a half
 * result counts half. It is 0 for an outcome that is certainly void, and in a market that the model does not price.
 */
export function fairChances(model: MatchModel, kind: MarketKind, now: MatchMoment = KICK_OFF): number[] {
  checkObject(model, "model", "a model, as fitMatch gives it", "home", "away");
  checkObject(kind, "kind", 'a market, such as { type: "total", line: 10 }', "type");
  return chancesAt(model, now)(kind);
}

/** Gives the {@link fairChances} of many markets at one moment, which share their tables of scores. */
export function chancesAt(model: MatchModel, now: MatchMoment): (kind: MarketKind) => number[] {
  const gradesOf = gradeChancesAt(model, now);
  return (kind) => gradesOf(kind).wins;
}

/** Works like {@link chancesAt}, and adds the chance that stakes go back. All chances are from 0 to 1. */
export function gradeChancesAt(model: MatchModel, now: MatchMoment): (kind: MarketKind) => GradeChances {
  const finals = finalScores(model, now);
  let halves: Ending[] | undefined;
  let both: Ending[] | undefined;
  return (kind) => {
    if (!isModelled(kind)) return { returned: 0, wins: outcomesOf(kind).map(() => 0) };
    if (asksWhoWon(kind)) return { returned: 0, wins: goesThrough(model, finals) };
    if (kind.period !== undefined) return chancesOver((halves ??= halfTimeScores(finals, now)), kind);
    return chancesOver(needsBothScores(kind) ? (both ??= bothScores(finals, now)) : finals, kind);
  };
}

/** Returns the chance that all picks are `won` by the scores of regular time. It is 0 with a pick that they cannot grade. */
export function jointChance(
  model: MatchModel,
  picks: readonly ModelPick[],
  now: MatchMoment = KICK_OFF,
): number {
  checkObject(model, "model", "a model, as fitMatch gives it", "home", "away");
  checkList(picks, "picks", "a list of { kind, position }");
  if (picks.some(({ kind }) => !isModelled(kind) || asksWhoWon(kind))) return 0;
  const ofHalf = picks.filter(({ kind }) => kind.period !== undefined);
  const others = picks.filter(({ kind }) => kind.period === undefined);
  let endings = finalScores(model, now);
  if (ofHalf.length > 0 || others.some(({ kind }) => needsBothScores(kind))) {
    const counts = halfTimeScores(endings, now).map((half) => allWin(ofHalf, half));
    endings = bothScores(endings, now, counts);
  }
  let chance = 0;
  for (const ending of endings) if (allWin(others, ending)) chance += ending.chance;
  return chance;
}

/** Returns the part of a stake that a grade wins. */
export function wonShare(grade: Grade): number {
  return grade === "won" ? 1 : grade === "halfWon" ? 0.5 : 0;
}

/** Returns the part of a stake that a grade wins or loses. The rest goes back. */
export function decidedShare(grade: Grade): number {
  return grade === "won" || grade === "lost" ? 1 : grade === "void" ? 0 : 0.5;
}

function chancesOver(endings: readonly Ending[], kind: MarketKind): GradeChances {
  const won = outcomesOf(kind).map(() => 0);
  const decided = [...won];
  let returned = 0;
  for (const ending of endings) {
    const grades = gradeMarket(kind, ending, won.length)!;
    returned += ending.chance * (1 - decidedShare(grades[0]!));
    for (let position = 0; position < won.length; position++) {
      won[position]! += ending.chance * wonShare(grades[position]!);
      decided[position]! += ending.chance * decidedShare(grades[position]!);
    }
  }
  return { returned, wins: won.map((chance, position) => (chance === 0 ? 0 : chance / decided[position]!)) };
}

/** After a draw the sides play extra time, and then a coin decides. */
function goesThrough({ home, away, closeness }: MatchModel, finals: readonly Ending[]): number[] {
  const extraTime = finalScores({ home: home * EXTRA_TIME, away: away * EXTRA_TIME, closeness }, KICK_OFF);
  const regular = chancesOver(finals, { type: "1x2" }).wins;
  const extra = chancesOver(extraTime, { type: "1x2" }).wins;
  return [0, 2].map((side) => regular[side]! + regular[1]! * (extra[side]! + extra[1]! / 2));
}

function needsBothScores({ type }: MarketKind): boolean {
  return MARKETS[type].gradedBy === "bothScores";
}

function allWin(picks: readonly ModelPick[], ending: Ending): boolean {
  return picks.every(({ kind, position }) => gradeMarket(kind, ending, 2)?.[position] === "won");
}

function outcomesOf(kind: MarketKind): string[] {
  return outcomeNames(kind, ["home", "away"]);
}
