// The pool that a bet shares in.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { present } from "../kernel/base/present.ts";
import { outcomePosition } from "../kernel/base/units.ts";
import { strategyOf } from "../kernel/games/market-prices.ts";
import type { Pool } from "../kernel/pricing/tote.ts";
import type { BetView } from "../kernel/views.ts";

/**
 * Returns undefined at agreed odds. Unlike a game's view, this computes no prices, so a list can ask for each of its bets.
 *
 * @param added a stake that is not placed yet
 */
export function poolOf(
  book: Book,
  { gameId, outcome }: Pick<BetView, "gameId" | "outcome">,
  added = 0,
): Pool | undefined {
  const game = stateOf.get(book)!.games.get(gameId)!;
  if (!strategyOf(game).pool) return undefined;
  const { commissionBp, tick } = game.text.pricing;
  const staked = game.staked[outcomePosition(outcome)]! + added;
  return {
    commissionBp,
    tick,
    staked,
    totalStaked: game.totalStaked + added,
    ...present("isExact", game.text.isExactPool),
  };
}
