// The ways in which a match can end, as far as its risk needs them. One score decides many markets, so they share a list
// of endings. Every other market is a part of its own, and the worst results of the parts add up.

import type { Score } from "../../kernel/base/refusal-details.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import { gradeMarket } from "../../markets/grade-market.ts";
import { lineOf, QUARTERS } from "../../markets/market-kind.ts";
import { MARKETS } from "../../markets/market-types.ts";

/** 0–0, 0–1, … 9–9. */
export const SCORES = Array.from({ length: 100 }, (_, at): Score => [Math.floor(at / 10), at % 10]);
/**
 * A higher score grades the markets with lines up to this one as some listed score does. That also holds among the scores
 * in which each side has `GOALS_KNOWN_MAX` goals at least.
 */
export const LINE_MAX = 6;
export const GOALS_KNOWN_MAX = 2;

export const GRADES: readonly Grade[] = ["won", "halfWon", "void", "halfLost", "lost"];

/** For each outcome and each of `SCORES`: the place of its grade in `GRADES`. */
export type ScoreGrades = readonly Uint8Array[];

/** Some 400 kinds have a line up to `LINE_MAX`. */
const byName = new Map<string, ScoreGrades>();
const byKind = new WeakMap<MarketKind, ScoreGrades>();

/** Returns undefined unless the score of the kind's period decides it, within `SCORES`. */
export function scoreGradesOf(kind: MarketKind, outcomes: number): ScoreGrades | undefined {
  const known = byKind.get(kind);
  if (known !== undefined) return known;
  const [{ type }, line] = [kind, lineOf(kind)];
  if (MARKETS[type].gradedBy !== "score" || Math.abs(line) > LINE_MAX * QUARTERS) return undefined;
  const name = `${type} ${line}`;
  const grades = byName.get(name) ?? graded({ type, line }, outcomes);
  byName.set(name, grades);
  byKind.set(kind, grades);
  return grades;
}

function graded(kind: MarketKind, outcomes: number): ScoreGrades {
  const all = SCORES.map((score) => gradeMarket(kind, { state: "final", score }, outcomes)!);
  return Array.from({ length: outcomes }, (_, position) =>
    Uint8Array.from(all, (grades) => GRADES.indexOf(grades[position]!)),
  );
}
