// What the book must remember to tell a customer's own money from their gift and from the gains of their cash-outs. Most accounts
// have no row: see purses.ts.

import { FixedColumn } from "../../kernel/base/columns/fixed-column.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import type { MovedOdds } from "./older-gain-rules/moved-odds.ts";

export const PURSES: TableDeclaration = { tag: 60, section: 40, digestPart: "accounts", isPacked: true };

/** Names a single bet or a multiple. */
export type Staked = { readonly bet: number; readonly game: number } | { readonly multiple: number };

/** A sale that was made, undone, or priced again. */
export interface SaleChange {
  readonly account: number;
  readonly position: Staked;
  /** The log index at which the customer made it. */
  readonly index: number;
  /** The cash-out sold this much, of a bet that cost `wholeStake`. */
  readonly stake: number;
  readonly wholeStake: number;
  readonly games: readonly number[];
  readonly moved: MovedOdds | undefined;
  /** The price before and after the change. Null while the bet is not sold. */
  readonly before: number | null;
  readonly after: number | null;
}

/** This much of a stake was the customer's own money, because their gift did not cover it. */
export interface OwnStake {
  readonly of: Staked;
  readonly amount: number;
}

/** The gain of a sale. It is held until all `games` have results, and at most until `until`. */
export interface HeldGain {
  readonly of: Staked;
  readonly amount: number;
  /** Null if only time ends the hold. */
  readonly games: readonly number[] | null;
  readonly until: number;
}

export interface Purses {
  /** What the gift has gained by sales, or below 0 what it has lost. */
  readonly giftResult: number;
  readonly ownStakes: readonly OwnStake[];
  /** A stake that leaves at least this balance took none of the customer's own money. */
  readonly ownBelow: number;
  /** Oldest first. */
  readonly heldGains: readonly HeldGain[];
  /** No held gain reaches this much of the balance. It was withdrawable after the last payment or sale. */
  readonly free: number;
}

export class PursesTable extends RecordTable<Purses> {
  /** A copy of each row's `ownBelow`, and 0 without a row. Every bet reads it, and a row would cost it a cache miss. */
  readonly ownBelow = new FixedColumn(Float64Array);

  override restore(account: number, purses: Purses): void {
    super.restore(account, purses);
    this.ownBelow.set(account, purses.ownBelow);
  }

  override remove(account: number): void {
    if (this.get(account) === undefined) return;
    super.remove(account);
    this.ownBelow.set(account, 0);
  }
}

export function isSame(one: Staked, other: Staked): boolean {
  return numberOf(one) === numberOf(other);
}

/** Singles and multiples are counted apart, so a multiple gets a sign. */
function numberOf(staked: Staked): number {
  return "bet" in staked ? staked.bet : 0 - staked.multiple;
}
