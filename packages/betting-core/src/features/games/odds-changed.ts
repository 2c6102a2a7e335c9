// Builds the `oddsChanged` event of a game in any status.

import { type GameId, type MinorUnits, type Odds, trusted } from "../../base/units.ts";
import type { OddsChanged } from "../../events.ts";
import type { BookState } from "../../state/book-state.ts";
import { pricesNow } from "../../state/payouts/market-prices.ts";
import { type Desk, type GameRecord, isDecided } from "../../state/tables/game-record.ts";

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
  const { desk } = game;
  if (desk === null) return event;
  const priced = desk.priceVersion === 0 ? event : { ...event, priceVersion: desk.priceVersion };
  return desk.stale === undefined && desk.decided === undefined
    ? priced
    : { ...priced, ...marksOf(game, desk) };
}

function marksOf(game: GameRecord, { byModel, stale, decided = 0 }: Desk): Partial<OddsChanged> {
  return {
    ...(byModel !== undefined && { pricedBy: byModel ? "model" : "hand" }),
    ...(stale === true && { pricesOutOfDate: true }),
    ...(decided !== 0 && {
      decided: [...game.staked.keys()].filter((position) => isDecided(game, position)),
    }),
  };
}
