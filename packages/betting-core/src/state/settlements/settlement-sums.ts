// What a settlement owes to each account for its unprocessed bets.

import type { BookState } from "../book-state.ts";
import type { PendingSettlement } from "./pending-settlements.ts";

/** The sums of one account. */
export interface AccountTotals {
  readonly gain: number;
  /** How much leaves its open stake. */
  readonly released: number;
  /** Its newest bet that gets a row; 0 for none: then the settlement owes it nothing. */
  readonly newest: number;
}

export const NO_TOTALS: AccountTotals = { gain: 0, released: 0, newest: 0 };

export interface SettlementSums {
  /** Of an account that was not credited. Undefined while not all bets are in the sums. */
  of(state: BookState, settlement: PendingSettlement, account: number): AccountTotals | undefined;
  /** Adds up to `betsMax` more bets to the sums. */
  sweep(state: BookState, settlement: PendingSettlement, betsMax: number): void;
  /** Takes a processed bet out of the sums. */
  turn(state: BookState, settlement: PendingSettlement, place: number, bet: number, account: number): void;
  /** Prefetches the sums of accounts. @returns a number without meaning */
  touch?(accounts: Uint32Array, count: number): number;
}
