import { mayAsCustomer } from "./may.ts";

/** Traders, support and cashiers have no money of their own. */
export function hasMoney(): boolean {
  return mayAsCustomer("POST /api/withdrawals");
}

/** Where actions need two admins, no member of staff bets. */
export function mayBet(): boolean {
  return mayAsCustomer("POST /api/bets");
}
