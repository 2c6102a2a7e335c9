// The rows and columns of a month's close. The page and the command line print them in this order.

/** The first four add up to the last, in every movement and in every balance. */
export const CLOSE_ACCOUNTS = ["balances", "unpaidWithdrawals", "openStakes", "house", "bank"] as const;

export const CLOSE_LINES = [
  "deposits",
  "chargebacks",
  "withdrawals",
  "withdrawalsPaid",
  "stakes",
  "payouts",
  "refunds",
  "corrections",
  "gifts",
  "credits",
  "creditsReversed",
  "writeOffs",
] as const;

export type CloseLine = (typeof CLOSE_LINES)[number];

/** `house` is what the house has earned, and `bank` what customers have paid in and not got back. Neither has the bankroll. */
export type Amounts = Record<(typeof CLOSE_ACCOUNTS)[number], number>;

export function noAmounts(): Amounts {
  return { balances: 0, unpaidWithdrawals: 0, openStakes: 0, house: 0, bank: 0 };
}

export function addAmounts(sum: Amounts, more: Amounts, sign: 1 | -1): void {
  for (const account of CLOSE_ACCOUNTS) sum[account] += sign * more[account];
}
