// An old price takes less than a fresh one. A running feed brings the news as it comes, so its price is as old as the
// source's last confirmation. Nobody may look at any other price again, so what counts is its age when the match starts.

import type { BookState } from "../../all-features/book-state.ts";
import { type GameRecord, NONE } from "../../kernel/games/game-record.ts";

/** A price of this age takes the whole limits. The news that it misses grows with time, so twice the age takes half. */
const FRESH_MS = 2 * 3_600_000;
const OLDEST_MS = 24 * FRESH_MS;

/** Returns the part of a limit that the game's price takes, from 1/24 to 1. Odds that follow the stakes do not age. */
export function freshnessOf({ fixtures }: BookState, game: GameRecord, at: number): number {
  const { quotes, trading, text } = game;
  if (quotes === null) return 1;
  // The model's prices in play follow the clock, but know no more of the teams than the model does.
  const modelled = trading?.byModel === true ? fixtures.of(game) : undefined;
  const pricedAt = modelled === undefined ? quotes.at : (modelled.modelAt ?? text.createdAt);
  const confirmedAt = (modelled === undefined ? trading?.confirmedAt : modelled.modelConfirmedAt) ?? NONE;
  const age = confirmedAt === NONE ? Math.max(at, text.startsAt) - pricedAt : at - confirmedAt;
  return age <= FRESH_MS ? 1 : FRESH_MS / Math.min(age, OLDEST_MS);
}
