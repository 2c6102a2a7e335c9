// After a restore, customers may know results that the book does not. So it suspends every market.

import { SYSTEM, trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { BookName } from "./book-names-table.ts";
import { type GameRecord, STOP } from "../../kernel/games/game-record.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import { changeFixture, stopMatchFor } from "../matches/change-fixture.ts";
import { workOn } from "../../kernel/apply/failed-work.ts";
import { subjectOfGame } from "../../kernel/apply/freezes-table.ts";
import { changeStatus } from "../../kernel/games/change-status.ts";
import type { Sweep } from "../sweeps/sweep.ts";
import { AWAITS_DECISION } from "../fixtures/holds.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { stopMarket } from "../stopping/market-stops.ts";
import { AFTER_RESTORE, newStop } from "../stops/stop.ts";

/** It counts what it suspends into the last restore. A frozen match is passed by, because its release suspends it. */
export const AFTER_A_RESTORE: Sweep = {
  row: SWEEP.restore,
  visit(state, id) {
    const { games, fixtures, freezes, bookNames } = state;
    if (games.isArchived(id)) return 0;
    const game = games.get(id) as GameRecord;
    if ((game.status !== "open" && game.status !== "suspended") || freezes.hasGame(game)) return 0;
    if (
      !workOn(state, subjectOfGame(game), () => (state.version < SINCE.stops ? suspend : stop)(state, game))
    )
      return 0;
    const name = bookNames.present as Required<BookName>;
    const restore = { ...name.restore, suspended: name.restore.suspended + 1 };
    bookNames.put(bookNames.count, { ...name, restore });
    return fixtures.of(game)?.gameIds.length ?? 1;
  },
};

/** @returns whether the game or its fixture lacked the stop */
function stop(state: BookState, game: GameRecord): boolean {
  const fixture = state.fixtures.of(game);
  if (fixture !== undefined)
    return stopMatchFor(state, fixture, newStop(state, "restore", SYSTEM, AFTER_RESTORE));
  const { status } = game;
  if (!stopMarket(state, game, "restore", SYSTEM, AFTER_RESTORE)) return false;
  const facts = { reason: AFTER_RESTORE, before: { status }, after: { status: "suspended" } };
  state.note("suspendGame", { actor: SYSTEM, gameId: trusted(game.text.id), ...facts });
  return true;
}

/** Before version 10: suspends the game or its fixture as a person would, so that no feed and no clock opens it again. @returns whether it did */
function suspend(state: BookState, game: GameRecord): boolean {
  const asked = { actor: SYSTEM, reason: AFTER_RESTORE };
  const fixture = state.fixtures.of(game);
  if (fixture === undefined) {
    // A waiting request may be declined, which must not open the game.
    const isAwaited = game.reason === AWAITS_DECISION && state.decisionHooks.stops(state, game);
    if (game.status === "suspended" && !isAwaited) return false;
    changeStatus(state, { type: "suspendGame", gameId: trusted(game.text.id), ...asked }, STOP.hand);
    return true;
  }
  if (fixture.suspension !== undefined && fixture.feed?.stop === undefined) return false;
  const command = { type: "changeFixture", fixtureId: fixture.id, to: "suspended", ...asked } as const;
  return changeFixture.decide(state, command) === 1;
}
