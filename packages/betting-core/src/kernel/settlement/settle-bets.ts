// Settles all bets of a game, or of a withdrawn outcome. Readers see the result at once; ledger rows are written later.

import { type GameId, trusted } from "../base/units.ts";
import { SINCE } from "../base/versions.ts";
import type { GameRecord } from "../games/game-record.ts";
import type { Ruling } from "../games/game-result.ts";
import type { KernelState } from "../state.ts";
import { noteRuling } from "./rulings.ts";
import { balanceCauseOf, lastRowOf, type Settlement } from "./settlement.ts";

/**
 * Reserves ledger rows and counts the gain as the users' money. The caller updates the game and the house or escrow.
 * O(outcomes).
 *
 * @param before the result that is replaced
 * @param gain what all users together gain
 */
export function settleBets(
  state: KernelState,
  game: GameRecord,
  before: Ruling | null,
  after: Ruling,
  gain: number,
): void {
  const bets = state.order.countOf(game.text.id);
  if (
    state.version >= SINCE.shownCorrections &&
    (bets > 0 ||
      (before !== null && state.version >= SINCE.replacedResults) ||
      state.hooks.hasOtherBets.some((hook) => hook(state, game.text.id)))
  )
    noteRuling(state, game.text.id, before, after);
  if (bets === 0) return;
  const { index, at, ledger, counters, settlements } = state;
  const settlement: Settlement = { game: game.text.id, index, at, before, after, base: ledger.count, bets };
  ledger.reserve(lastRowOf(settlement) - settlement.base);
  settlements.add(state, settlement);
  counters.balances += gain;
  counters.owed += gain;
  state.events.push({
    type: "betsSettled",
    gameId: trusted<GameId>(game.text.id),
    cause: balanceCauseOf(settlement),
    settlement,
  });
}
