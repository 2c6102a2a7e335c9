// Whose the money in the book is.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import type { Amounts } from "./sheet.ts";

export interface Balances extends Amounts {
  /** The sum of the balances below 0, as a positive amount. */
  debts: number;
}

/** While a settlement writes its rows, `debts`, `openStakes` and `house` lag behind it. */
export function balancesNow(book: Book): Balances {
  const { accounts, counters, payments } = stateOf.get(book)!;
  const { debts, openStakes } = accounts;
  return {
    balances: counters.balances,
    unpaidWithdrawals: payments.waitingSums.withdrawal,
    openStakes,
    house: counters.house + counters.escrow - openStakes - counters.openingBankroll,
    bank: counters.deposits - (counters.chargebacks ?? 0) - counters.withdrawals,
    debts,
  };
}

/** One customer's debt does not lower what the house owes the others. */
export function owedToCustomers({ balances, debts, unpaidWithdrawals }: Balances): number {
  return balances + debts + unpaidWithdrawals;
}
