// Pays money out of an account. Self-exclusion never blocks a withdrawal.

import { type Booked, booked } from "../apply/answers.ts";
import type { KernelDeclaration } from "../apply/declaration.ts";
import { someAmount } from "../base/bytes/first-layouts.ts";
import { fieldsOf } from "../base/bytes/layout.ts";
import { CAUSE } from "../base/codes.ts";
import { firstAnswer } from "../base/first-answer.ts";
import type { Rejection } from "../base/rejections.ts";
import { type MinorUnits, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import type { KernelState } from "../state.ts";
import { accountOf, balanceOrWelcome } from "./open-account.ts";
import { postPayment } from "./post-payment.ts";
import { tooLittleToStake } from "./spendable.ts";

export interface Withdraw extends Envelope {
  readonly type: "withdraw";
  readonly amount: MinorUnits;
}

export const withdraw: KernelDeclaration<Withdraw, Booked, false> = {
  type: "withdraw",
  since: 1,
  actor: "customer",
  body: fieldsOf({ amount: someAmount }),
  keyLifetime: "permanent",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "actor",

  decide(state, command) {
    const existing = state.accounts.find(command.actor);
    const amount: number = command.amount;
    if ((state.rules?.payments ?? "self") !== "self") return { code: "payments_off" };
    const refusal = withdrawalRefusal(state, existing, amount);
    if (refusal !== undefined) return refusal;
    const account = accountOf(state, command.actor);
    const seq = postPayment(state, account, CAUSE.withdrawal, 0, -amount);
    state.counters.withdrawals += amount;
    state.emitBalance(account, "withdrawal");
    if (existing === 0) state.emitBook();
    return seq;
  },

  answer: booked,

  refusal: (state, { actor }, code) =>
    code === "insufficient_balance" ? tooLittleToWithdraw(state, state.accounts.find(actor)) : undefined,
};

export function withdrawalRefusal(
  state: KernelState,
  account: number,
  amount: number,
): Rejection | undefined {
  return (
    firstAnswer(state.hooks.refuseWithdrawal, (hook) => hook(state, account)) ??
    (payableTo(state, account) < amount ? tooLittleToWithdraw(state, account) : undefined)
  );
}

export function tooLittleToWithdraw(state: KernelState, account: number): Rejection {
  return {
    ...tooLittleToStake(state, account),
    ...(state.version < SINCE.withdrawableMoney ? {} : { withdrawable: payableTo(state, account) }),
  };
}

/** @param account 0 for the one that the current command would open */
function payableTo(state: KernelState, account: number): MinorUnits {
  const isGiftOnly = account === 0 && state.rules?.welcome.stakeFirst === true;
  let most = isGiftOnly ? 0 : Math.max(0, balanceOrWelcome(state, account));
  // After a corrected result two customers may have been paid for one game. Still, no more goes out than has come in.
  if (state.version >= SINCE.withdrawableMoney) most = Math.min(most, Math.max(0, cashOf(state)));
  for (const hook of state.hooks.limitWithdrawal) most = Math.min(most, hook(state, account));
  return trusted(most);
}

/** The money that has come into the book, and has not gone out. */
export function cashOf({ counters }: KernelState): number {
  return counters.openingBankroll + counters.deposits - counters.withdrawals - (counters.chargebacks ?? 0);
}
