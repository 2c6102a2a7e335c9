// Builds the `oddsChanged` event of a game in any status.

import { type GameId, type MinorUnits, type Odds, trusted } from "../base/units.ts";
import type { OddsChanged } from "../events.ts";
import type { KernelState } from "../state.ts";
import { type Trading, type GameRecord, isDecided } from "./game-record.ts";
import { pricesNow } from "./market-prices.ts";

export function oddsChanged(state: KernelState, game: GameRecord): OddsChanged {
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
  const { trading } = game;
  if (trading === null) return event;
  const priced = trading.priceVersion === 0 ? event : { ...event, priceVersion: trading.priceVersion };
  return trading.stale === undefined && trading.decided === undefined
    ? priced
    : { ...priced, ...marksOf(game, trading) };
}

function marksOf(game: GameRecord, { byModel, stale, decided = 0 }: Trading): Partial<OddsChanged> {
  return {
    ...(byModel !== undefined && { pricedBy: byModel ? "model" : "hand" }),
    ...(stale === true && { pricesOutOfDate: true }),
    ...(decided !== 0 && {
      decided: [...game.staked.keys()].filter((position) => isDecided(game, position)),
    }),
  };
}
