// The one way in which money from outside enters or leaves an account.

import type { KernelState } from "../state.ts";

/**
 * Writes the ledger row of a deposit, withdrawal or chargeback. The caller books the other side.
 *
 * @param payment the id of a cashier's payment, or 0 if the customer moves the money themselves
 * @param amount what the account gains
 * @returns the row
 */
export function postPayment(
  state: KernelState,
  account: number,
  cause: number,
  payment: number,
  amount: number,
): number {
  for (const hook of state.hooks.paying) hook(state, account, amount, payment);
  const row = state.post(account, cause, payment, amount, 0);
  for (const hook of state.hooks.paid) hook(state, account, amount);
  return row;
}
