// When the rule `risk` is turned on, it has to count the bets that stand already. One match can have too many for one entry,
// so two sweeps count them, newest first. Until they end, the limits allow for the bets that have been counted so far.

import type { BookState } from "../../all-features/book-state.ts";
import type { Rules } from "../../all-features/rules.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { beginSweep, MARKETS_PER_SLICE, type Sweep } from "../sweeps/sweep.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import { gameAtRisk } from "./risk-index.ts";
import { wagerOfBet, wagersOfMultiple } from "./wagers.ts";

export const SINGLES_PER_SLICE = 2_048;
export const MULTIPLES_PER_SLICE = 256;

export const SINGLES_AT_RISK: Sweep = {
  row: SWEEP.singlesAtRisk,
  visit(state, step, last) {
    const bet = last + 1 - step;
    if (bet < state.bets.first && state.archive.kept.find(bet) === undefined) return 0;
    if (gameAtRisk(state, state.bets.game.get(bet)) === undefined) return 0;
    state.risk.count(state.ownerOf(bet), [wagerOfBet(state, bet)], 1);
    return MARKETS_PER_SLICE / SINGLES_PER_SLICE;
  },
};

export const MULTIPLES_AT_RISK: Sweep = {
  row: SWEEP.multiplesAtRisk,
  visit(state, step, last) {
    const multiple = state.multiples.held(last + 1 - step);
    if (multiple === undefined) return 0;
    const wagers = wagersOfMultiple(multiple);
    state.risk.count(multiple.account, wagers, 1);
    // The open legs of a lost multiple are wagers too. Older books have fixed a pace that leaves them out.
    const takesShare =
      multiple.status === "open" ||
      multiple.cashOuts.length > 0 ||
      (wagers.length > 0 && state.version >= SINCE.realRisk);
    return takesShare ? MARKETS_PER_SLICE / MULTIPLES_PER_SLICE : 0;
  },
};

/** Starts or stops counting, after the rule was turned on or off. */
export function followRiskRule(state: BookState, before: Rules, after: Rules): void {
  if ((after.risk === undefined) === (before.risk === undefined)) return;
  state.risk.matches.clear();
  for (const { row } of [SINGLES_AT_RISK, MULTIPLES_AT_RISK]) state.sweeps.remove(row);
  if (state.rules?.risk === undefined) return;
  for (const record of state.waiting.all()) state.risk.countWaiting(record, 1);
  beginSweep(state, MULTIPLES_AT_RISK, state.multiples.count);
  beginSweep(state, SINGLES_AT_RISK, state.bets.count);
}
