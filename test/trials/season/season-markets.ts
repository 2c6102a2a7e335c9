// The markets of a match, and the grades that its score must give them. The book's grader is not used here.
import type { NewFixture } from "@quorumbook/client";
import type { Match } from "../../../examples/season/read-season.ts";
import type { Grade } from "../crowd/ledger.ts";

/** The most that the house may lose on one market, in minor units. */
export const MARGIN = 5_000;

export interface SeasonMarket {
  readonly request: NonNullable<NewFixture["markets"]>[number];
  readonly grades: readonly Grade[];
}

/** The odds of the first market follow the bets; the others are quoted. Lines are whole, half and quarter ones. */
export function marketsOf({ prior, score: [home, away] }: Match): SeasonMarket[] {
  const [win, draw, loss] = [prior[0] / 10_000, prior[1] / 10_000, prior[2] / 10_000];
  // Rough lines are enough: a clear favourite gives a larger head start, and its matches have more goals.
  const handicap = Math.round((loss - win) * 10) / 4;
  const total = 2.75 + Math.round(Math.abs(win - loss) * 4) / 4;
  return [
    {
      request: { type: "1x2", pricing: { prior: [...prior], virtualStake: 100_000, margin: MARGIN } },
      grades: wonIf(home > away, home === away, home < away),
    },
    {
      request: { type: "doubleChance", pricing: quoted(win + draw, win + loss, draw + loss) },
      grades: wonIf(home >= away, home !== away, home <= away),
    },
    {
      request: { type: "handicap", line: handicap, pricing: quoted(0.5, 0.5) },
      grades: byLead(home + handicap - away),
    },
    {
      request: { type: "total", line: total, pricing: quoted(0.5, 0.5) },
      grades: byLead(home + away - total),
    },
    {
      request: { type: "bothScore", pricing: quoted(0.6, 0.4) },
      grades: wonIf(home * away > 0, home * away === 0),
    },
  ];
}

/** The match is long past, so only a fixture in play can take bets on it. */
export function fixtureOf(match: Match, ref: string): NewFixture {
  return {
    ref,
    competition: "Premier League 2023/24",
    participants: [match.home, match.away],
    startsAt: `${match.date}T15:00:00Z`,
    inPlay: true,
    markets: marketsOf(match).map(({ request }) => request),
  };
}

function quoted(...chances: number[]): { odds: number[]; margin: number } {
  return { odds: chances.map((chance) => Math.max(101, Math.floor(96 / chance)) / 100), margin: MARGIN };
}

function wonIf(...conditions: boolean[]): Grade[] {
  return conditions.map((holds) => (holds ? "won" : "lost"));
}

function byLead(goals: number): Grade[] {
  if (goals < 0) return byLead(-goals).toReversed();
  if (goals === 0) return ["void", "void"];
  return goals === 0.25 ? ["halfWon", "halfLost"] : ["won", "lost"];
}
