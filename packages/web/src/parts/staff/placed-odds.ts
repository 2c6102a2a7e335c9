import type { BetListing } from "@quorumbook/client";
import { useEffect } from "preact/hooks";
import { games, offer } from "../../page/client.ts";
import { strings } from "../../strings/staff.ts";
import { formatOdds } from "../../text/odds.ts";

type Placed = Pick<BetListing, "gameId" | "odds">;

/** The odds of a bet, as staff read them. A bet in a pool has none, because its payout ignores those that it was placed at. */
export function placedOdds({ gameId, odds }: Placed): string {
  return games.find(gameId)?.peek().pool ? strings.poolOdds : formatOdds(odds, "decimal");
}

/** The same, for a screen that does not read the bet's game anyway. */
export function usePlacedOdds(bet: Placed): string {
  useEffect(() => {
    if (!games.peek(bet.gameId)) void offer.readGame(bet.gameId);
  }, [bet.gameId]);
  return placedOdds(bet);
}
