// The markets that a model prices from a guess follow two of the book's rules.

import { hasThinGuess } from "../../match-model/fixture-model.ts";
import type { BookState } from "../../state/book-state.ts";
import { type FixtureRecord, isOver } from "../../state/tables/fixtures-table.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { hasGuessedModel } from "../../state/tables/guessed-prices.ts";
import { SWEEP } from "../../state/tables/sweeps-table.ts";
import { workOn } from "../freezes/failed-work.ts";
import { followFixture } from "../games/follow-fixture.ts";
import type { Sweep } from "../games/sweep.ts";

/** Suspends the markets with guessed prices, or opens them again, after the rule `refuseGuessedPrices` has changed. */
export const REFUSED_GUESSES: Sweep = {
  row: SWEEP.refusedGuesses,
  visit(state, id) {
    const fixture = state.fixtures.get(id) as FixtureRecord;
    if (isOver(fixture) || (!hasGuessedModel(fixture) && fixture.guess === undefined)) return 0;
    return eachMarket(state, fixture, (market) => followFixture(state, market));
  },
};

/** Lets the model price its guesses again, after `allowsThinGuesses` has changed. They take no bet until then. */
export const THIN_GUESSES: Sweep = {
  row: SWEEP.thinGuesses,
  visit(state, id) {
    const fixture = state.fixtures.get(id) as FixtureRecord;
    if (fixture.model === undefined || isOver(fixture) || !hasThinGuess(fixture.model)) return 0;
    state.fixtures.awaitingModel.add(id);
    return eachMarket(state, fixture, (market) => followFixture(state, market, market.desk?.byModel));
  },
};

/** A frozen match is passed by. Its release leaves its markets to a trader. */
function eachMarket(
  state: BookState,
  { id, gameIds }: FixtureRecord,
  change: (market: GameRecord) => void,
): number {
  const { games, freezes } = state;
  if (freezes.hasId("match", id)) return 0;
  workOn(state, { kind: "match", id }, () => {
    for (const gameId of gameIds) if (!games.isArchived(gameId)) change(games.get(gameId) as GameRecord);
  });
  return gameIds.length;
}
