// A cash-out pays without a result, so no second admin sees it. Gains at prices that one person could have made are
// therefore counted until somebody else approves them. Nothing else ends that: not time, and not a result.

import type { BookState } from "../../state/book-state.ts";
import { peopleBehind } from "../../state/tables/hands-table.ts";
import { defaultLimitOf, rulesOf } from "../house/rules.ts";
import type { Gain } from "./pending-table.ts";
import { isSame, type SaleChange } from "./purses-table.ts";

/** An account has at most so many gains. Then the two oldest of one kind become one. */
export const GAINS_MAX = 16;
const PEOPLE_MAX = 16;

/** Returns the account's gains after a cash-out was made, undone or priced again. */
export function gainsAfter(state: BookState, gains: readonly Gain[], change: SaleChange): readonly Gain[] {
  const { position, stake, games, before, after } = change;
  const amount = Math.max(stake, after ?? 0) - Math.max(stake, before ?? 0);
  if (amount <= 0) return withoutGain(state, gains, change, 0 - amount);
  if (state.rules?.pendingMoney !== true || !state.watch.now.needsApproval) return gains;
  const by = peopleBehind(state, games);
  if (by?.length === 0) return gains;
  const waits = state.pending.allowed + amount > defaultLimitOf(rulesOf(state));
  const { at, index } = state;
  return bounded([...gains, { of: position, at, from: index, index, cashOuts: 1, stake, amount, waits, by }]);
}

/** What waits goes first. A joined gain has the cash-out under another bet's name, so its log index finds it. */
function withoutGain(state: BookState, gains: readonly Gain[], change: SaleChange, lost: number): Gain[] {
  const { position, index, games } = change;
  const isNamed = (gain: Gain): boolean => isSame(gain.of, position);
  const isWithin = (gain: Gain): boolean =>
    gain.from <= index && index < gain.index && peopleBehind(state, games)?.length !== 0;
  let [after, left] = [[...gains], lost];
  for (const hasIt of [isNamed, isWithin]) {
    for (const waits of [true, false]) {
      after = after.map((gain) => {
        const taken = gain.waits === waits && hasIt(gain) ? Math.min(left, gain.amount) : 0;
        left -= taken;
        return { ...gain, amount: gain.amount - taken };
      });
    }
  }
  return after.filter(({ amount }) => amount > 0);
}

function bounded(gains: readonly Gain[]): readonly Gain[] {
  if (gains.length <= GAINS_MAX) return gains;
  const allowed = gains.filter(({ waits }) => !waits);
  const [older, newer] = (allowed.length > 1 ? allowed : gains.filter(({ waits }) => waits)) as [Gain, Gain];
  const by = older.by && newer.by && [...new Set([...older.by, ...newer.by])];
  const both: Gain = {
    ...newer,
    from: older.from,
    cashOuts: older.cashOuts + newer.cashOuts,
    stake: older.stake + newer.stake,
    amount: older.amount + newer.amount,
    by: by !== null && by.length <= PEOPLE_MAX ? by : null,
  };
  return gains.filter((gain) => gain !== older).map((gain) => (gain === newer ? both : gain));
}
