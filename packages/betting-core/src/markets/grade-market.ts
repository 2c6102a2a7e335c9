// The grader: from facts to one grade for each outcome of a market.

import { checkObject } from "../kernel/base/arguments.ts";
import type { Facts, Score } from "../kernel/base/refusal-details.ts";
import type { MarketKind } from "../kernel/games/market-kind.ts";
import { deadHeatGrade, type Grade } from "../kernel/settlement/grade.ts";
import { lastScore } from "./facts.ts";
import { asksWhoWon, lineOf, placesOf, QUARTERS } from "./market-kind.ts";
import { MARKETS } from "./market-types.ts";
import { allGraded, oneWinner } from "./score-grades.ts";

/** A score with more goals allows too many half-time scores to try them. */
const GOALS_TRIED_MAX = 20;

/**
 * The grades of a market with so many outcomes. Undefined if the facts leave it open or lack what it needs.
 * In an abandoned match it grades what the goals so far have settled, which only a book of version 5 voids.
 * Withdrawals are not facts: the caller makes withdrawn outcomes `void`.
 */
export function gradeMarket(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  checkObject(kind, "kind", 'a market, such as { type: "total", line: 10 }', "type");
  checkObject(facts, "facts", 'facts, such as { state: "final", score: [2, 1] }', "state");
  const { state, halfTime, order, winner } = facts;
  if (kind.period === "firstHalf" && halfTime !== undefined) return gradeScore(kind, halfTime);
  if (state === "abandoned") return gradeAbandoned(kind, facts, outcomes);
  if (state !== "final" || kind.period === "firstHalf") return undefined;
  const { gradedBy } = MARKETS[kind.type];
  if (gradedBy === "order" && order !== undefined) return gradeOrder(order, placesOf(kind), outcomes);
  if (winner !== undefined && asksWhoWon(kind)) return oneWinner(2, winner - 1);
  const score = gradedBy === "winner" ? lastScore(facts) : scoreFor(kind, facts);
  return score && gradeScore(kind, score, halfTime);
}

/**
 * The grades in an abandoned match in version 5, where the goals so far count for nothing. They could only ever settle a market for one
 * side, such as the over. So only a finished first half and a named winner stand.
 */
export function gradeAbandonedEvenly(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  const isFinished = kind.period === "firstHalf" ? facts.halfTime !== undefined : asksWhoWon(kind);
  return isFinished ? gradeMarket(kind, facts, outcomes) : allGraded(outcomes, "void");
}

/** The grades of a market that needs the half-time score, if all that the final score allows give the same. */
export function gradeAtAnyHalfTime(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  const { score } = facts;
  if (score === undefined || score[0] + score[1] > GOALS_TRIED_MAX) return undefined;
  const gradesAt = (halfTime: Score) => gradeMarket(kind, { ...facts, halfTime }, outcomes);
  const grades = gradesAt(score);
  for (let home = 0; home <= score[0]; home++) {
    for (let away = 0; away <= score[1]; away++) {
      if (gradesAt([home, away])?.join() !== grades?.join()) return undefined;
    }
  }
  return grades;
}

function gradeAbandoned(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  if (facts.winner !== undefined && asksWhoWon(kind)) return oneWinner(2, facts.winner - 1);
  const score = scoreFor(kind, facts) ?? (kind.period === "sets" ? undefined : facts.halfTime);
  const isSettled = score !== undefined && MARKETS[kind.type].isSettled(score, lineOf(kind) / QUARTERS);
  return isSettled ? gradeScore(kind, score) : allGraded(outcomes, "void");
}

function scoreFor({ period }: MarketKind, { score, scoreAfterOvertime, sets }: Facts): Score | undefined {
  if (period === "sets") return sets;
  return period === "withOvertime" ? (scoreAfterOvertime ?? score) : score;
}

function gradeScore(kind: MarketKind, score: Score, halfTime?: Score): Grade[] | undefined {
  return MARKETS[kind.type].grade(score, lineOf(kind) / QUARTERS, halfTime);
}

function gradeOrder(order: NonNullable<Facts["order"]>, places: number, outcomes: number): Grade[] {
  const grades = allGraded(outcomes, "lost");
  let placesLeft = places;
  for (const group of order) {
    for (const number of group) grades[number - 1] = deadHeatGrade(placesLeft, group.length);
    placesLeft -= group.length;
  }
  return grades;
}
