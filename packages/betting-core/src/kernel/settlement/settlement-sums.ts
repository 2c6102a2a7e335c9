// What a settlement owes to each account for its unprocessed bets.

import type { KernelState } from "../state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";

/** What one settlement still owes to one account. */
export interface AccountTotals {
  readonly gain: number;
  /** How much leaves the account's open stake. */
  readonly released: number;
  /** The account's newest bet that gets a row. If it is 0, the settlement owes the account nothing. */
  readonly newest: number;
  /** The place of that bet in its game, if the sums know it. */
  readonly place?: number;
}

export const NO_TOTALS: AccountTotals = { gain: 0, released: 0, newest: 0 };

export interface SettlementSums {
  /** Returns the totals of an account that was not credited early, or undefined while the sums lack some bets. */
  of(state: KernelState, settlement: PendingSettlement, account: number): AccountTotals | undefined;
  /** Adds up to `betsMax` more bets to the sums. @returns how many it added */
  sweep(state: KernelState, settlement: PendingSettlement, betsMax: number): number;
  /** Takes a processed bet out of the sums. */
  turn(state: KernelState, settlement: PendingSettlement, place: number, bet: number, account: number): void;
  /** Prefetches the sums of accounts. @returns a number without meaning */
  touch?(accounts: Uint32Array, count: number): number;
}
