import type { Bet, Multiple } from "@quorumbook/client";
import { fixtures, games, offer } from "../../page/client.ts";
import {
  MULTIPLES_FOLLOW_MS,
  type ScoreCorrection,
  scoreCorrectionOf,
} from "../../betting/score-correction.ts";
import { useReading } from "../controls/use-reading.ts";

export type Corrected = Pick<Bet, "gameId" | "corrections"> | Pick<Multiple, "legs" | "corrections">;

/** For each correction of a bet, the change of a score that caused it. The matches of a corrected bet are read. */
export function useScoreCorrections(bet: Corrected): (ScoreCorrection | undefined)[] {
  const { corrections = [] } = bet;
  const isMultiple = "legs" in bet;
  const gameIds = isMultiple
    ? bet.legs.flatMap(({ picks }) => picks.map(({ gameId }) => gameId))
    : [bet.gameId];
  useReading(async () => {
    if (corrections.length > 0) await Promise.all(gameIds.map(readMatchOf));
    return true;
  }, [corrections.at(-1)?.at]);
  return corrections.map(({ at }) =>
    gameIds
      .flatMap((id) => games.find(id)?.value ?? [])
      .map((game) =>
        scoreCorrectionOf(fixtures.find(game.fixtureId ?? 0), game, at, isMultiple ? MULTIPLES_FOLLOW_MS : 0),
      )
      .find(Boolean),
  );
}

async function readMatchOf(gameId: number): Promise<void> {
  if (!games.peek(gameId)) await offer.readGame(gameId);
  const fixtureId = games.peek(gameId)?.fixtureId;
  if (fixtureId !== undefined) await offer.readFixture(fixtureId);
}
