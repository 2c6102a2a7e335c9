// Outcomes that the live score has decided. Nothing is paid before the result, because a goal can be taken back.
import { marketNamed } from "@quorumbook/betting-core/internal";
import { gradeMarket, QUARTERS } from "@quorumbook/betting-core";
import type { Game } from "@quorumbook/client";
import type { Live } from "./play.ts";

/** Further goals of one side that are tried. Any line of a market lies between them. */
const FURTHER_GOALS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 20];

/** `closed` has lost its way to win, or its way to lose, and may still get its stake back. */
export type OutcomeState = "won" | "lost" | "closed" | "open";

/** For each outcome, what all the scores that can still come make of it. */
export function outcomeStatesOf(
  { type, line, period, outcomes }: Pick<Game, "type" | "line" | "period" | "outcomes">,
  live: Pick<Live, "score" | "halfTime"> | undefined,
): OutcomeState[] {
  const market = marketNamed(type);
  const canBeDecided = market?.followsGoals || (market?.gradedBy === "bothScores" && live?.halfTime);
  const isKnown = period === undefined || period === "firstHalf";
  if (!live || !type || !isKnown || !canBeDecided) return outcomes.map(() => "open");
  const kind = { type, ...(line !== undefined && { line: line * QUARTERS }), ...(period && { period }) };
  const [home = 0, away = 0] = live.score;
  const graded = FURTHER_GOALS.flatMap((more) =>
    FURTHER_GOALS.map((others) => {
      const score = [home + more, away + others] as [number, number];
      const halfTime = (live.halfTime ?? score) as [number, number];
      return gradeMarket(kind, { state: "final", score, halfTime }, outcomes.length) ?? [];
    }),
  );
  return outcomes.map((_, position) => {
    const grades = new Set(graded.map((row) => String(row[position])));
    if (grades.size === 1 && grades.has("won")) return "won";
    if (grades.size === 1 && grades.has("lost")) return "lost";
    const canWin = grades.has("won") || grades.has("halfWon");
    return canWin && (grades.has("lost") || grades.has("halfLost")) ? "open" : "closed";
  });
}
