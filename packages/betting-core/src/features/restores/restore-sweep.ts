// After a restore, customers may know results that the book does not. So it suspends every market.

import { SYSTEM, trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { BookName } from "./book-names-table.ts";
import { type GameRecord, STOP } from "../../kernel/games/game-record.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import { changeFixture } from "../matches/change-fixture.ts";
import { workOn } from "../../kernel/apply/failed-work.ts";
import { subjectOfGame } from "../../kernel/apply/freezes-table.ts";
import { changeStatus } from "../../kernel/games/change-status.ts";
import type { Sweep } from "../sweeps/sweep.ts";
import { AWAITS_DECISION } from "../fixtures/holds.ts";

/** Customers see this reason while a restore keeps a market suspended. */
export const AFTER_RESTORE = "Paused after an outage";

/** It counts what it suspends into the last restore. A frozen match is passed by, because its release suspends it. */
export const AFTER_A_RESTORE: Sweep = {
  row: SWEEP.restore,
  visit(state, id) {
    const { games, fixtures, freezes, bookNames } = state;
    if (games.isArchived(id)) return 0;
    const game = games.get(id) as GameRecord;
    if ((game.status !== "open" && game.status !== "suspended") || freezes.hasGame(game)) return 0;
    if (!workOn(state, subjectOfGame(game), () => suspend(state, game))) return 0;
    const name = bookNames.present as Required<BookName>;
    const restore = { ...name.restore, suspended: name.restore.suspended + 1 };
    bookNames.put(bookNames.count, { ...name, restore });
    return fixtures.of(game)?.gameIds.length ?? 1;
  },
};

/** Suspends the game or its fixture as a person would, so that no feed and no clock opens it again. @returns whether it did */
function suspend(state: BookState, game: GameRecord): boolean {
  const stop = { actor: SYSTEM, reason: AFTER_RESTORE };
  const fixture = state.fixtures.of(game);
  if (fixture === undefined) {
    // A waiting request may be declined, which must not open the game.
    const isAwaited = game.reason === AWAITS_DECISION && state.decisionHooks.stops(state, game);
    if (game.status === "suspended" && !isAwaited) return false;
    changeStatus(state, { type: "suspendGame", gameId: trusted(game.text.id), ...stop }, STOP.hand);
    return true;
  }
  if (fixture.suspension !== undefined && fixture.feed?.stop === undefined) return false;
  const command = { type: "changeFixture", fixtureId: fixture.id, to: "suspended", ...stop } as const;
  return changeFixture.decide(state, command) === 1;
}
