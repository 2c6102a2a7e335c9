// What an account can still stake. Features can hold parts of a balance: the balance stays, but nothing else can spend them.

import type { RejectionOf } from "../base/rejections.ts";
import { trusted } from "../base/units.ts";
import type { KernelState } from "../state.ts";
import { balanceOrWelcome } from "./open-account.ts";

/** @param account 0 for the one that the current command would open */
export function spendableOf(state: KernelState, account: number): number {
  let spendable = balanceOrWelcome(state, account);
  for (const { amountOf } of state.hooks.balanceHolds) spendable -= amountOf(state, account);
  return spendable;
}

export function tooLittleToStake(state: KernelState, account: number): RejectionOf<"insufficient_balance"> {
  const holds = state.hooks.balanceHolds.map(
    ({ shownAs, amountOf }) => [shownAs, amountOf(state, account)] as const,
  );
  return {
    code: "insufficient_balance",
    balance: trusted(balanceOrWelcome(state, account)),
    ...Object.fromEntries(holds.filter(([, amount]) => amount > 0)),
  };
}
