// How a match ended for one of its sides.

import { present } from "../../kernel/base/present.ts";
import type { Score } from "../../kernel/base/refusal-details.ts";
import { lastScore } from "../../markets/facts.ts";
import { SPORT, sportOf } from "../../markets/sport.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { LastResult } from "./form.ts";

/** Where draws are usual, a match that a shoot-out decides is one. In other sports the winner has won. */
export function outcomeOf(
  match: FixtureRecord,
  side: number,
): Pick<LastResult, "score" | "result"> | undefined {
  if (match.facts?.state !== "final") return undefined;
  const { order, winner } = match.facts;
  const sport = SPORT[sportOf(match)];
  // Where no score can tell a draw, both sides come first.
  const drawn = sport.score.decidedBy === "winner" && order?.[0]?.length === 2 ? "drawn" : undefined;
  const goals = lastScore(match.facts);
  const score: Score | undefined = side === 0 ? goals : goals && [goals[1], goals[0]];
  const named = winner === undefined ? drawn : winner === side + 1 ? "won" : "lost";
  const counted = score === undefined || sport.score.decidedBy === "winner" ? undefined : resultOf(score);
  const result = sport.draws === "usual" ? (counted ?? named) : (named ?? counted);
  return result && { ...present("score", score), result };
}

function resultOf([own, other]: Score): LastResult["result"] {
  return own === other ? "drawn" : own > other ? "won" : "lost";
}
