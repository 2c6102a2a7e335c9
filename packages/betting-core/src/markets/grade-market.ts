// The grader: from facts to one grade for each outcome of a market.

import { type Facts, lastScore, type Score } from "./facts.ts";
import { type Grade, tieGrade } from "./grade.ts";
import { lineOf, type MarketKind, placesOf, QUARTERS } from "./market-kind.ts";

/**
 * The grades of a market with so many outcomes. Undefined if the facts leave it open or lack what it needs.
 * Withdrawals are not facts: the caller makes withdrawn outcomes `void`.
 */
export function gradeMarket(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  const { state, halfTime, order, winner } = facts;
  if (kind.period === "firstHalf" && halfTime !== undefined) return gradeScore(kind, halfTime);
  if (state === "abandoned") return gradeAbandoned(kind, facts, outcomes);
  if (state !== "final" || kind.period === "firstHalf") return undefined;
  if (kind.type === "outright" && order !== undefined) return gradeOrder(order, placesOf(kind), outcomes);
  if (winner !== undefined && asksWhoWon(kind)) return oneWinner(2, winner - 1);
  const score = kind.type === "winner" ? lastScore(facts) : scoreFor(kind, facts);
  return score && gradeScore(kind, score, halfTime);
}

function gradeAbandoned(kind: MarketKind, facts: Facts, outcomes: number): Grade[] | undefined {
  if (facts.winner !== undefined && asksWhoWon(kind)) return oneWinner(2, facts.winner - 1);
  const score = scoreFor(kind, facts) ?? (kind.period === "sets" ? undefined : facts.halfTime);
  return score !== undefined && isDecidedEarly(kind, score) ? gradeScore(kind, score) : all(outcomes, "void");
}

/** Facts name a `winner` only in a match, where an outright has the two sides as its outcomes. */
function asksWhoWon({ type }: MarketKind): boolean {
  return type === "winner" || type === "outright";
}

function scoreFor({ period }: MarketKind, { score, scoreAfterOvertime, sets }: Facts): Score | undefined {
  if (period === "sets") return sets;
  return period === "withOvertime" ? (scoreAfterOvertime ?? score) : score;
}

function gradeScore(kind: MarketKind, [home, away]: Score, halfTime?: Score): Grade[] | undefined {
  const line = lineOf(kind);
  const lead = (home - away) * QUARTERS + line;
  switch (kind.type) {
    case "1x2":
    case "europeanHandicap":
      return oneWinner(3, resultPosition(lead));
    case "doubleChance":
      return all(3, "won").with(2 - resultPosition(lead), "lost");
    case "drawNoBet":
    case "winner":
    case "handicap":
      return [gradeLead(lead), gradeLead(-lead)];
    case "total": {
      const over = (home + away) * QUARTERS - line;
      return [gradeLead(over), gradeLead(-over)];
    }
    case "bothScore":
      return oneWinner(2, home > 0 && away > 0 ? 0 : 1);
    case "correctScore": {
      const side = line / QUARTERS + 1;
      return oneWinner(side * side + 1, home < side && away < side ? home * side + away : side * side);
    }
    case "halfFull":
      return halfTime && oneWinner(9, 3 * resultPosition(halfTime[0] - halfTime[1]) + resultPosition(lead));
    case "outright":
      return undefined;
    default:
      return kind.type satisfies never;
  }
}

/** Whether the score at which play was broken off decides the market. */
function isDecidedEarly(kind: MarketKind, [home, away]: Score): boolean {
  if (kind.type === "total") return (home + away) * QUARTERS > lineOf(kind);
  if (kind.type === "correctScore") return Math.max(home, away) * QUARTERS > lineOf(kind);
  return kind.type === "bothScore" && home > 0 && away > 0;
}

function gradeOrder(order: NonNullable<Facts["order"]>, places: number, outcomes: number): Grade[] {
  const grades = all(outcomes, "lost");
  let placesLeft = places;
  for (const group of order) {
    for (const number of group) grades[number - 1] = tieGrade(placesLeft, group.length);
    placesLeft -= group.length;
  }
  return grades;
}

/** The grade of an outcome that is ahead by so many quarters. */
function gradeLead(quarters: number): Grade {
  if (quarters === 0) return "void";
  if (quarters > 0) return quarters === 1 ? "halfWon" : "won";
  return quarters === -1 ? "halfLost" : "lost";
}

/** 0 for a home win, 1 for a draw, 2 for an away win. */
function resultPosition(lead: number): number {
  return 1 - Math.sign(lead);
}

function oneWinner(outcomes: number, position: number): Grade[] {
  const grades = all(outcomes, "lost");
  grades[position] = "won";
  return grades;
}

/**
 * Gives all outcomes one grade. It uses a loop, because the model grades thousands of scores a match and `Array.from`
 * takes several times as long.
 */
function all(outcomes: number, grade: Grade): Grade[] {
  const grades: Grade[] = [];
  for (let left = outcomes; left > 0; left--) grades.push(grade);
  return grades;
}
