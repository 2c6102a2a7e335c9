// Takes the emergency stop, and a stricter rule on odds, through all markets. Bets do not wait for either sweep.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rules } from "../../all-features/rules.ts";
import { workOn } from "../../kernel/apply/failed-work.ts";
import { subjectOfGame } from "../../kernel/apply/freezes-table.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { followStops } from "../fixtures/follow-fixture.ts";
import { isSureWin } from "../stops/sure-win.ts";
import { beginSweep, type Sweep } from "../sweeps/sweep.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import { stopMarket } from "./market-stops.ts";

/** Makes each market show that the emergency stop was pulled, or has ended. */
export const AFTER_THE_EMERGENCY_STOP: Sweep = {
  row: SWEEP.emergency,
  // It changes nearly every market that it visits, and each change is a message to the pages.
  marketsPerSlice: 128,
  visit: eachMarket((state, game) => {
    followStops(state, game.text.id);
    const fixture = state.fixtures.of(game);
    const isRunning = (id: number): boolean => !state.games.isArchived(id) && runs(state.games.get(id));
    if (fixture?.gameIds.find(isRunning) === game.text.id)
      state.events.push({ type: "fixtureChanged", fixtureId: fixture.id });
  }),
};

/** Stops the markets whose odds the rules would now refuse as a sure win, and opens those that they allow again. */
export const SURE_WINS: Sweep = {
  row: SWEEP.sureWins,
  visit: eachMarket((state, game) => {
    if (isSureWin(state, game)) stopMarket(state, game, "sureWin", SYSTEM, "Prices are being checked");
    else if (state.marketStops.end(game.text.id, ["sureWin"])) followStops(state, game.text.id);
  }, true),
};

export function followOddsRules(state: BookState, before: Rules, after: Rules): void {
  const [was, is] = [before.refuseImplausibleOdds === true, after.refuseImplausibleOdds === true];
  const isSame = was === is && (!is || before.payments === after.payments);
  if (state.version >= SINCE.stops && !isSame) beginSweep(state, SURE_WINS, state.games.count);
}

/**
 * A frozen market is passed by, because its release stops it.
 *
 * @param withClosed also visits closed markets, which new times can open again
 */
function eachMarket(
  change: (state: BookState, game: GameRecord) => void,
  withClosed = false,
): Sweep["visit"] {
  return (state, id) => {
    const game = state.games.isArchived(id) ? undefined : state.games.get(id);
    if (game?.result !== null || !(withClosed || runs(game)) || state.freezes.hasGame(game)) return 0;
    workOn(state, subjectOfGame(game), () => change(state, game));
    return 1;
  };
}

function runs(game: GameRecord | undefined): boolean {
  return game?.status === "open" || game?.status === "suspended";
}
