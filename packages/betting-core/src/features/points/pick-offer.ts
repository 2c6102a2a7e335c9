// The terms on which a fixture would open for picks now. They travel in `openRound`, so `apply` reads no market.

import { present } from "../../kernel/base/present.ts";
import { SPORT, sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { PickOffer } from "./picks-tables.ts";
import type { MarketRecord } from "../matches/markets-of.ts";

export function pickOffer({ games }: BookState, fixture: FixtureRecord): PickOffer {
  const markets = fixture.gameIds
    .flatMap((id) => (games.isArchived(id) ? [] : (games.get(id) as MarketRecord)))
    .filter(({ trading, result }) => trading.kind.period === undefined && result === null);
  const ofType = (type: PickOffer["market"]) => markets.find(({ trading }) => trading.kind.type === type);
  const market = marketOf(fixture, (type) => ofType(type) !== undefined);
  const priced = ofType(market) ?? (market === "outright" ? ofType("winner") : undefined);
  return { fixtureId: fixture.id, market, ...present("odds", priced && oddsOf(priced)) };
}

function marketOf(fixture: FixtureRecord, has: (type: PickOffer["market"]) => boolean): PickOffer["market"] {
  const { participants, tie } = fixture;
  if (participants.length > 2 || (tie !== undefined && tie.leg === undefined)) return "outright";
  if (has("1x2")) return "1x2";
  if (has("outright")) return "outright";
  return SPORT[sportOf(fixture)].draws === "usual" ? "1x2" : "winner";
}

/** A market that does not offer every outcome gives no price. */
function oddsOf(game: MarketRecord): readonly number[] | undefined {
  const { odds } = pricesOf(game);
  const isWhole = odds.every((each, position) => each > 0 || isWithdrawn(game, position));
  return isWhole ? odds : undefined;
}
