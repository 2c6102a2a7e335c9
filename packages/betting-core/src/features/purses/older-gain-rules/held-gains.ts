// The rule `holdSaleGains`. A sale pays at once, at prices that may turn out to be wrong. While its gain is held, the house
// can undo the sale without making a debt.
//
// A held gain can be staked at once, and what that bet brings back is held again, up to the gain. A bet whose sale is
// undone counts as such a stake. Money that was free before the sale is never held, and neither are later deposits.

import type { BookState } from "../../../all-features/book-state.ts";
import { lacksResult } from "../is-open.ts";
import { DAY_MS } from "../../limits/limit-windows.ts";
import { type HeldGain, isSame, type Staked } from "../purses-table.ts";

export const HOLD_MS = DAY_MS;
/** An account has at most so many holds. Then the two that end closest together become one. */
export const HOLDS_MAX = 48;
/** A joined hold with more games than this waits for its time. */
const GAMES_MAX = 64;

/** Returns the gains that are still held at that time. */
export function heldGainsOf(state: BookState, account: number, at: number): HeldGain[] {
  if (state.rules?.holdSaleGains !== true) return [];
  return (state.purses.get(account)?.heldGains ?? []).filter(
    ({ games, until }) => at < until && (games?.some((game) => lacksResult(state, game)) ?? true),
  );
}

export function sumOf(holds: readonly HeldGain[]): number {
  return holds.reduce((sum, { amount }) => sum + amount, 0);
}

export function withHold(holds: readonly HeldGain[], added: HeldGain): HeldGain[] {
  const all = [...holds, added];
  if (all.length <= HOLDS_MAX) return all;
  const gaps = holds.map(({ until }, at) => (all[at + 1] as HeldGain).until - until);
  const at = gaps.indexOf(Math.min(...gaps));
  return all.toSpliced(at, 2, joined(all[at] as HeldGain, all[at + 1] as HeldGain));
}

/** A sale that is undone, or priced lower, has gained less. */
export function withoutGain(holds: readonly HeldGain[], sold: Staked, lost: number): HeldGain[] {
  let left = lost;
  return holds.flatMap((hold) => {
    const taken = isSame(hold.of, sold) ? Math.min(left, hold.amount) : 0;
    left -= taken;
    return taken === hold.amount ? [] : [{ ...hold, amount: hold.amount - taken }];
  });
}

function joined(older: HeldGain, newer: HeldGain): HeldGain {
  const games = older.games && newer.games && [...new Set([...older.games, ...newer.games])];
  return {
    ...newer,
    amount: older.amount + newer.amount,
    games: games !== null && games.length <= GAMES_MAX ? games : null,
  };
}
