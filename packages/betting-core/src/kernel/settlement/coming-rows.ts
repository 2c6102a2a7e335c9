// An account's ledger rows as a pending settlement will write them, newest first. They are made on demand, because a
// page shows few of them.

import type { KernelState } from "../state.ts";
import { ownBetsOn } from "./own-bets.ts";
import type { PendingSettlement } from "./pending-settlements.ts";
import { type OwedRow, owedRows, type Settlement } from "./settlement.ts";
import { accountNow, rowsOf } from "./unwritten-rows.ts";

export interface ComingRow {
  readonly owed: OwedRow;
  readonly settlement: Settlement;
  /** The number of the account's previous row, which may be written or only reserved. */
  readonly previous: number;
  /** The account's balance after this row. */
  readonly balance: number;
}

/**
 * The account's rows for the settlement's unprocessed bets, newest first, including its summary row.
 *
 * @param upTo the newest bet to yield rows for
 */
export function* comingRows(
  state: KernelState,
  account: number,
  settlement: PendingSettlement,
  upTo = Number.POSITIVE_INFINITY,
): Generator<ComingRow> {
  const { accounts, ledger, order } = state;
  const { game, done, effects } = settlement;
  const end = settlement.credited.get(account);
  const from = order.betAt(game, done + 1);
  const limits = limitsOf(state, account, settlement);
  let { balance } = limits;
  let held: Omit<ComingRow, "previous"> | undefined;
  for (const bet of ownBetsOn(state, account, game, from, accounts.lastPosting.get(account))) {
    if (bet > upTo) {
      for (const { gain } of owedRows(state, settlement, effects, bet, 0)) balance -= gain;
      continue;
    }
    for (const owed of rowsOf(state, settlement, bet).reverse()) {
      if (owed.row !== end && ledger.has(owed.row)) continue;
      if (held !== undefined) yield { ...held, previous: owed.row };
      held = { owed, settlement, balance };
      balance -= owed.gain;
    }
  }
  if (held !== undefined) yield { ...held, previous: limits.previous };
}

/** Returns the account's balance after the settlement, and its last row before those that are still unwritten. */
function limitsOf(
  state: KernelState,
  account: number,
  settlement: PendingSettlement,
): { readonly balance: number; readonly previous: number } {
  const { accounts, ledger } = state;
  const end = settlement.credited.get(account);
  if (end !== undefined) return { balance: ledger.balance.get(end), previous: ledger.previous.get(end) };
  const { owed, balance } = accountNow(state, account);
  const at = owed.findIndex((each) => each.settlement === settlement);
  // Later settlements have written nothing for this account yet.
  const later = owed.slice(at + 1).reduce((sum, { gain }) => sum + gain, 0);
  const previous = Math.max(accounts.lastPosting.get(account), owed[at - 1]?.last.row ?? 0);
  return { balance: balance - later, previous };
}
