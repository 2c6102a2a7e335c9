// Suspends and reopens markets as protections come and go. The stop is the clock's, which is the weakest, so its end lifts
// no suspension of a person or a feed.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, STOP } from "../../kernel/games/game-record.ts";
import { stopGame } from "../../kernel/games/stops.ts";
import { hasBegun } from "../fixtures/fixture-life.ts";
import { followFixture, followStops } from "../fixtures/follow-fixture.ts";
import { AWAITS_DECISION, outlastsStart, reopenGame } from "../fixtures/holds.ts";
import { gamesStoppedBy } from "./stopped-markets.ts";

/** Every change of a request or of a feed's proposals goes through here. */
export function followingProtections<Result>(state: BookState, change: () => Result): Result {
  const before = stoppedGames(state);
  const result = change();
  state.protections.forget();
  const after = stoppedGames(state);
  for (const id of new Set([...before, ...after])) {
    const game = state.games.get(id) as GameRecord;
    if (game.status === "closed" || state.freezes.hasGame(game)) continue;
    if (after.has(id)) stop(state, game);
    else reopen(state, game);
  }
  return result;
}

function stoppedGames(state: BookState): Set<number> {
  if (state.version < SINCE.protections) return new Set();
  return new Set(state.protections.all().flatMap(({ protection }) => gamesStoppedBy(state, protection)));
}

function stop(state: BookState, game: GameRecord): void {
  if (state.version >= SINCE.stops) followStops(state, game.text.id);
  else if (state.fixtures.of(game) !== undefined) followFixture(state, game);
  else if (game.status === "open") stopGame(state, game, "suspended", STOP.clock, AWAITS_DECISION);
}

/** A match in play has gone on meanwhile, so its markets wait for new prices. */
function reopen(state: BookState, game: GameRecord): void {
  const fixture = state.fixtures.of(game);
  if (fixture === undefined) {
    if (state.version >= SINCE.stops) followStops(state, game.text.id);
    else if (game.reason === AWAITS_DECISION) reopenGame(state, game, STOP.hand);
    return;
  }
  const isOutdated = hasBegun(fixture, state.at, state.version) && !outlastsStart(state, fixture, game);
  followFixture(state, game, isOutdated);
  if (fixture.model !== undefined) state.fixtures.awaitingModel.add(fixture.id);
}
