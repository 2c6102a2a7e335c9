import { useComputed } from "@preact/signals";
import type { Fixture } from "@quorumbook/client";
import { fixtures, games, offer, refreshes } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { isFinal } from "../controls/use-answer.ts";
import { useReading } from "../controls/use-reading.ts";

/** The market of a bet and its match. They are read if the page does not have them, or may have missed a change. */
export function useMarket(gameId: number): { game: LiveGame | undefined; fixture: Fixture | undefined } {
  useReading(async () => {
    const known = refreshes.peek() === 1 && games.peek(gameId) !== undefined;
    const market = known ? undefined : await offer.readGame(gameId);
    if (market && !market.ok) return isFinal(market.problem);
    const { fixtureId } = games.peek(gameId) ?? {};
    if (fixtureId === undefined || fixtures.find(fixtureId)) return true;
    const match = await offer.readFixture(fixtureId);
    return match.ok || isFinal(match.problem);
  }, [gameId]);
  const game = games.find(gameId)?.value;
  const fixture = useComputed(() => fixtures.find(games.find(gameId)?.peek().fixtureId ?? 0)).value;
  return { game, fixture };
}
