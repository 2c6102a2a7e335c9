// A match as a fixture, and the grades that its score must give to its markets. The book's grader is not used here.
import type { FixtureToImport, Game } from "@quorumbook/client";
import type { Match } from "../../../examples/season/matches.ts";
import type { Grade } from "../crowd/ledger.ts";

/** The most that the house may lose on one market, in minor units: the limit that a new book gives. */
export const MARGIN = 200_000;

export type Score = readonly [number, number];

/** Nobody sees a goal early here, so bets wait only briefly, and the model needs no pause. */
const DELAY_MS = 200;

/** One row: the book opens the standard markets, and its model prices them from the match's chances. */
export function fixtureOf(match: Match, ref: string, inPlay: boolean): FixtureToImport {
  const odds = match.prior.map((chance) => Math.round(1_000_000 / chance) / 100);
  return {
    ref,
    competition: "Premier League 2023/24",
    participants: [match.home, match.away],
    startsAt: new Date(Date.now() + 3_600_000).toISOString(),
    inPlay,
    delayMs: DELAY_MS,
    model: { from: [{ type: "1x2", odds }], pauseMs: 0 },
  };
}

/** The data have no half-time scores, so each side gets half of its goals before the break, rounded down. */
export function halfTimeOf({ score: [home, away] }: Match): Score {
  return [home >> 1, away >> 1];
}

export function gradesOf(
  { type, line = 0, period }: Pick<Game, "type" | "line" | "period">,
  match: Match,
): Grade[] {
  const halfTime = halfTimeOf(match);
  const [home, away] = period === "firstHalf" ? halfTime : match.score;
  const results = (lead: number): boolean[] => [lead > 0, lead === 0, lead < 0];
  if (type === "1x2" || type === "europeanHandicap") return wonIf(results(home + line - away));
  if (type === "doubleChance") return wonIf([home >= away, home !== away, home <= away]);
  if (type === "drawNoBet" || type === "handicap") return byLead(home + line - away);
  if (type === "total") return byLead(home + away - line);
  if (type === "bothScore") return wonIf([home * away > 0, home * away === 0]);
  if (type === "halfFull")
    return wonIf(
      results(halfTime[0] - halfTime[1]).flatMap((first) =>
        results(home - away).map((last) => first && last),
      ),
    );
  if (type !== "correctScore") throw new Error(`the season has no grades for the type ${type}`);
  const goals = Array.from({ length: line + 1 }, (_, count) => count);
  const named = goals.flatMap((ofHome) => goals.map((ofAway) => ofHome === home && ofAway === away));
  return wonIf([...named, !named.includes(true)]);
}

function wonIf(conditions: readonly boolean[]): Grade[] {
  return conditions.map((holds) => (holds ? "won" : "lost"));
}

function byLead(goals: number): Grade[] {
  if (goals < 0) return byLead(-goals).toReversed();
  if (goals === 0) return ["void", "void"];
  return goals === 0.25 ? ["halfWon", "halfLost"] : ["won", "lost"];
}
