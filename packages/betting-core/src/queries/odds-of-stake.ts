// The odds that a stake would get now. Under some strategies they are lower than those that the game shows.

import { type GameId, type MinorUnits, type Odds, trusted } from "../kernel/base/units.ts";
import type { BookState } from "../all-features/book-state.ts";
import { oddsFor, priceOf, strategyOf } from "../kernel/games/market-prices.ts";

export function oddsOfStake(
  state: BookState,
  gameId: GameId,
  stake: MinorUnits,
): (Odds | null)[] | undefined {
  const game = state.games.get(gameId);
  return game?.staked.map((_, position) => {
    const strategy = strategyOf(game);
    const shown = game.status === "open" ? priceOf(game, strategy, position).odds : 0;
    const odds = shown === 0 ? 0 : oddsFor(game, strategy, position, stake, shown);
    return odds === 0 ? null : trusted<Odds>(odds);
  });
}
