// Turns verdicts into the decisions that the book stores, and decisions into views.

import { invalid } from "../base/rejected.ts";
import type { Rejection } from "../base/rejections.ts";
import { BASIS_POINTS, outcomeKey, outcomePosition } from "../base/units.ts";
import type { Verdict } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { type GameRecord, placesIn } from "../games/game-record.ts";
import { type Decision, type GameResult, resultNumber, winnersOf } from "../games/game-result.ts";
import { strategyOf } from "../games/market-prices.ts";
import { isWithdrawn } from "../games/standing.ts";
import type { KernelState } from "../state.ts";
import type { AuditFacts, ResultKeys } from "../views.ts";
import { deadHeatGrade, type Grade } from "./grade.ts";
import { readHandGrades } from "./hand-grades.ts";
import { gradeUnder } from "./payout-rule.ts";

/** What the verdict means for the game, or why it cannot be its result. */
export function decisionOf(game: GameRecord, verdict: Verdict): Decision | Rejection {
  if (verdict.push === true) return { type: "push" };
  if (verdict.grades !== undefined) return byGrades(game, verdict.grades);
  if (verdict.shares !== undefined) return byShares(game, verdict.shares);
  const keys = verdict.winners ?? [verdict.winner];
  const winners = keys.map(outcomePosition).sort((one, other) => one - other);
  for (const key of keys) {
    const position = outcomePosition(key);
    if (position < 0 || position >= game.staked.length) return { code: "unknown_outcome", outcome: key };
  }
  if (winners.length === 0 || new Set(winners).size < winners.length) {
    return { code: "invalid_request", path: "winners", message: "must be outcomes, each once" };
  }
  const gone = winners.find((position) => isWithdrawn(game, position));
  if (gone !== undefined) return { code: "outcome_withdrawn", outcome: outcomeKey(gone) };
  const places = placesIn(game);
  if (winners.length < places) {
    return invalid(
      verdict.winners === undefined ? "winner" : "winners",
      `the game has ${places} places; name at least ${places} winners`,
    );
  }
  const grade = deadHeatGrade(places, winners.length);
  return decisionFor(
    game,
    game.staked.map((_, position) => (winners.includes(position) ? grade : "lost")),
  );
}

/** The parts add up to 1, so they cost no more than the worst outcome. No leg of a multiple could store such a part. */
function byShares(game: GameRecord, shares: readonly number[]): Decision | Rejection {
  if (!game.text.isQuestion || strategyOf(game).pool)
    return invalid("shares", "are only for a question that is no pool, and was opened from version 9 on");
  const sum = shares.reduce((all, share) => all + share, 0);
  if (shares.length !== game.staked.length || sum === 0 || Math.max(...shares) > BASIS_POINTS)
    return invalid("shares", `must have a number up to ${BASIS_POINTS} for each outcome, and not only zeros`);
  const gone = shares.findIndex((share, position) => share > 0 && isWithdrawn(game, position));
  if (gone >= 0) return { code: "outcome_withdrawn", outcome: outcomeKey(gone) };
  return decisionFor(
    game,
    shares.map((share) => deadHeatGrade(share, sum)),
  );
}

function byGrades(game: GameRecord, texts: readonly string[]): Decision | Rejection {
  const withdrawn = game.staked.map((_, position) => isWithdrawn(game, position));
  const grades = readHandGrades(texts, placesIn(game), withdrawn);
  if ("path" in grades) return invalid(grades.path, grades.message);
  // Half of each stake would go back while the cash-outs count, and no margin of a question covers that.
  if (game.text.isQuestion && grades.includes("halfWon"))
    return invalid("grades", "a question takes no halves; give shares");
  const decision = decisionFor(game, grades);
  if (decision.type !== "graded" || !strategyOf(game).pool) return decision;
  return invalid("grades", "a pool takes one winner, a tie for one place, or a push");
}

/** The simplest decision that gives these grades, so that equal results are equal values. */
export function decisionFor(game: GameRecord, given: readonly Grade[]): Decision {
  const grades = given.map((grade, position) => (isWithdrawn(game, position) ? "void" : grade));
  if (grades.every((grade) => grade === "void")) return { type: "push" };
  const graded: Decision = { type: "graded", grades };
  const winners = winnersOf(graded);
  const [winner] = winners;
  const share = deadHeatGrade(1, winners.length);
  if (winner === undefined || winners.some((position) => grades[position] !== share)) return graded;
  return winners.length === 1 ? { type: "winner", winner } : { type: "shared", winners };
}

export function gradesUnder(game: GameRecord, result: GameResult): Grade[] {
  return game.staked.map((_, position) =>
    isWithdrawn(game, position) ? "void" : gradeUnder(result, position),
  );
}

export function sameResult(one: GameResult | null, other: GameResult | null): boolean {
  if (one?.type === "graded" && other?.type === "graded") return one.grades.join() === other.grades.join();
  return resultNumber(one) === resultNumber(other);
}

/** The game's result as views, events and refusals show it: nothing of it where there is none. */
export function resultOf({ version }: KernelState, game: GameRecord): ResultKeys {
  const { result } = game;
  const keys = resultKeys(result);
  return version < SINCE.grades || result === null || result.type === "void"
    ? keys
    : { ...keys, grades: gradesUnder(game, result) };
}

function resultKeys(result: GameResult | null): ResultKeys {
  if (result === null) return {};
  switch (result.type) {
    case "winner":
      return { winner: outcomeKey(result.winner) };
    case "shared":
      return { winners: result.winners.map(outcomeKey) };
    case "graded": {
      const winners = winnersOf(result).map(outcomeKey);
      return winners.length < 2 || result.grades.includes("halfWon") ? {} : { winners };
    }
    case "push":
      return { push: true };
    case "void":
      return {};
    default:
      return result satisfies never;
  }
}

/** The result in the audit log. */
export function resultFacts(result: GameResult | null): AuditFacts {
  if (result?.type === "graded") return { grades: result.grades.join(" ") };
  const { winner = null, winners } = resultKeys(result);
  return winners === undefined ? { winner } : { winners: winners.join(" ") };
}
