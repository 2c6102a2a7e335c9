// Pays money out of an account. Self-exclusion never blocks a withdrawal.

import { someAmount } from "../../base/bytes/first-layouts.ts";
import { fieldsOf } from "../../base/bytes/layout.ts";
import { CAUSE } from "../../base/codes.ts";
import type { Rejection } from "../../base/rejections.ts";
import { type MinorUnits, trusted } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import { SINCE } from "../../base/versions.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { booked, type Booked } from "../../state/views/answers.ts";
import { frozenAndHeld } from "./frozen-and-held.ts";
import { notVerified } from "./not-verified.ts";
import { accountOf } from "./open-account.ts";
import { addPaidIn, profitIn } from "./paid-in.ts";
import { moneyOfPerson } from "./person-money.ts";
import { postPayment, splitOf } from "./purses.ts";
import { spendableOf, tooLittleToStake } from "./spendable.ts";
import { frozenMoneyOf } from "../freezes/frozen-money.ts";

export interface Withdraw extends Envelope {
  readonly type: "withdraw";
  readonly amount: MinorUnits;
}

export const withdraw: Declaration<Withdraw, Booked, false> = {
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
    addPaidIn(state, account, profitIn(state, account, amount) - amount);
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

export function withdrawalRefusal(state: BookState, account: number, amount: number): Rejection | undefined {
  return (
    notVerified(state, account) ??
    (payableTo(state, account) < amount ? tooLittleToWithdraw(state, account) : undefined)
  );
}

/** @param account 0 for the one that the current command would open */
function withdrawableOf(state: BookState, account: number): MinorUnits {
  if (account !== 0) return withdrawableIn(state, account, splitOf(state, account, state.at).own, state.at);
  return trusted(state.rules?.welcome.stakeFirst === true ? 0 : spendableOf(state, account));
}

/** @param own the part of the balance that is neither a gift nor held */
export function withdrawableIn(state: BookState, account: number, own: number, at: number): MinorUnits {
  const frozen = Math.max(0, frozenMoneyOf(state, account) - frozenAndHeld(state, account, at));
  return trusted(Math.max(0, Math.min(own - frozen, moneyOfPerson(state, account))));
}

export function tooLittleToWithdraw(state: BookState, account: number): Rejection {
  return {
    ...tooLittleToStake(state, account),
    ...(state.version < SINCE.withdrawableMoney ? {} : { withdrawable: payableTo(state, account) }),
  };
}

/** After a corrected result two customers may have been paid for one game. Version 2 never pays out more than came in. */
function payableTo(state: BookState, account: number): MinorUnits {
  const { openingBankroll, deposits, withdrawals, chargebacks = 0 } = state.counters;
  const gone = withdrawals + chargebacks + state.payments.waitingSums.withdrawal;
  const own = withdrawableOf(state, account);
  return state.version < SINCE.withdrawableMoney
    ? own
    : trusted(Math.min(own, Math.max(0, openingBankroll + deposits - gone)));
}
