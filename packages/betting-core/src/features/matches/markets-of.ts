// The markets of a fixture.

import type { BookState } from "../../all-features/book-state.ts";
import type { Trading, GameRecord } from "../../kernel/games/game-record.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { gamesOfWaiting } from "../in-play/waiting-table.ts";

/** A game of a fixture. */
export type MarketRecord = GameRecord & { readonly trading: Trading & { readonly kind: MarketKind } };

export function marketsOf({ games }: BookState, { gameIds }: FixtureRecord): MarketRecord[] {
  return gameIds.map((id) => games.get(id) as MarketRecord);
}

/** Whether anybody has bet on these markets, or waits to. A bet that was voided counts. */
export function hasBets({ waiting, multipleGames }: BookState, games: readonly GameRecord[]): boolean {
  const ids = new Set(games.map(({ text }) => text.id));
  return (
    games.some(({ lastBet, text }) => lastBet > 0 || multipleGames.get(text.id) !== undefined) ||
    [...waiting.all()].flatMap(gamesOfWaiting).some((id) => ids.has(id))
  );
}

/** Whether anybody has picked the fixture in a game for points. */
export function hasPicks({ coupons, picks }: BookState, fixtureId: number): boolean {
  return picks.has(coupons.find(fixtureId)?.id ?? 0);
}
