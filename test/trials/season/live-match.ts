// Plays a match live: after each goal the model prices it again, and bettors bet into the delay.
import type { NewLiveScore } from "@quorumbook/client";
import type { Match } from "../../../examples/season/matches.ts";
import type { House } from "../crowd/house.ts";
import type { OddsBoard } from "../crowd/odds-board.ts";
import type { OpenFixture } from "./matchday.ts";
import { halfTimeOf, type Score } from "./season-markets.ts";

/** @param bet lets bettors bet until the fixture has taken so many bets */
export async function playLive(
  fixture: OpenFixture,
  bets: number,
  house: House,
  board: OddsBoard,
  bet: (fixture: OpenFixture, bets: number) => Promise<void>,
): Promise<void> {
  const scores = liveScoresOf(fixture.match);
  for (const live of scores) {
    await house.setLive(fixture.id, live);
    const { games } = await house.priced(fixture.id);
    const offered = games.filter(
      ({ status, outcomes }) => status === "open" && outcomes.some(({ odds }) => odds !== null),
    );
    for (const game of offered) board.learn(game);
    // A market that is nearly decided may lose its last price when the model runs again.
    const gameIds = offered
      .filter(({ outcomes }) => outcomes.some(({ odds }) => (odds ?? 0) > 1.2))
      .map(({ id }) => id);
    await bet({ ...fixture, gameIds }, Math.ceil(bets / scores.length));
  }
}

/** The kick-off, each goal, and the start of the second half. The minutes are made up. */
function liveScoresOf(match: Match): NewLiveScore[] {
  const halfTime = halfTimeOf(match);
  const first = scoresBetween([0, 0], halfTime).map((score, at) => ({
    phase: "firstHalf" as const,
    minute: 8 * at,
    score,
  }));
  const second = scoresBetween(halfTime, match.score).map((score, at) => ({
    phase: "secondHalf" as const,
    minute: 45 + 6 * at,
    score,
    halfTime,
  }));
  return [...first, ...second];
}

function scoresBetween([home, away]: Score, end: Score): Score[] {
  if (home === end[0] && away === end[1]) return [end];
  const next: Score = end[0] - home >= end[1] - away ? [home + 1, away] : [home, away + 1];
  return [[home, away], ...scoresBetween(next, end)];
}
