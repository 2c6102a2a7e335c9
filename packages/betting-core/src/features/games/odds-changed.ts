// Builds the `oddsChanged` event of a game in any status.

import type { OddsChanged } from "../../events.ts";
import type { BookState } from "../../state/book-state.ts";
import { pricesNow } from "../../state/payouts/market-prices.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { type GameId, type MinorUnits, type Odds, trusted } from "../../base/units.ts";

export function oddsChanged(state: BookState, game: GameRecord): OddsChanged {
  const { staked, totalStaked, status, version, text } = game;
  const { odds, caps } = pricesNow(state, game);
  const event: OddsChanged = {
    type: "oddsChanged",
    gameId: trusted<GameId>(text.id),
    version,
    odds: odds as readonly Odds[],
    caps: status === "open" ? (caps as readonly MinorUnits[]) : caps.map(() => trusted<MinorUnits>(0)),
    staked: staked.slice() as MinorUnits[],
    totalStaked: trusted<MinorUnits>(totalStaked),
  };
  const priceVersion = game.desk?.priceVersion ?? 0;
  return priceVersion === 0 ? event : { ...event, priceVersion };
}
