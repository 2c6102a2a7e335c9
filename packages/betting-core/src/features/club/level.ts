// Keeps the money of seasons apart. A new season sets every balance to one amount. When a correction later pays or takes
// money for a bet of an earlier season, a second ledger row offsets that. Both are done in slices, after each command.

import { CAUSE } from "../../kernel/base/codes.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { SeasonRecord } from "../results/seasons-table.ts";

/** An entry writes at most this many ledger rows for seasons, which takes about 2 ms. */
export const ROWS_AT_ONCE = 1_024;

export function isLevellingDue({ seasons, offsets }: BookState): boolean {
  return seasons.isLevelling || !offsets.isEmpty;
}

/** Levelling waits for pending settlements, so it stands still while they are frozen. */
export function canLevel(state: BookState): boolean {
  const { freezes } = state;
  return isLevellingDue(state) && !freezes.hasTask("seasons") && !freezes.hasTask("settlements");
}

export function levelDue(state: BookState): void {
  if (!state.offsets.isEmpty) offsetCorrections(state);
  // A pending correction has changed balances, and its offsets are still to come. They must not follow the levelling.
  else if (state.settlements.isEmpty) levelBalances(state);
}

function offsetCorrections(state: BookState): void {
  const { offsets, counters } = state;
  const gains = new Map<number, number>();
  for (let left = ROWS_AT_ONCE; left > 0 && !offsets.isEmpty; left--) {
    const { account, amount } = offsets.shift();
    gains.set(account, (gains.get(account) ?? 0) + amount);
  }
  const { house } = counters;
  for (const [account, gain] of gains) {
    if (gain === 0) continue;
    state.post(account, CAUSE.seasonOffset, 0, 0 - gain, 0);
    counters.house += gain;
    state.emitBalance(account, "adjustment");
  }
  noteHouse(state, house, "A correction of an earlier season changes no balance");
}

function levelBalances(state: BookState): void {
  const { seasons, accounts, allowances, counters } = state;
  const season = seasons.get(seasons.count) as SeasonRecord;
  const unlevelled = Math.max(0, season.unlevelled - ROWS_AT_ONCE);
  const { house } = counters;
  for (let account = season.unlevelled; account > unlevelled; account--) {
    allowances.remove(account);
    const amount = season.level - accounts.balance.get(account);
    if (amount === 0) continue;
    state.post(account, CAUSE.seasonStart, 0, amount, 0);
    counters.house -= amount;
    state.emitBalance(account, "welcome");
  }
  seasons.put(seasons.count, { ...season, unlevelled });
  noteHouse(state, house, "Balances begin the season level");
}

/** The house's statement reads its movements from the audit log. */
function noteHouse(state: BookState, before: number, reason: string): void {
  const { house } = state.counters;
  if (house === before) return;
  state.note("startSeason", { actor: SYSTEM, reason, before: { house: before }, after: { house } });
  state.emitBook();
}
