// Takes money from outside into an account.

import { type Booked, booked } from "../apply/answers.ts";
import type { KernelDeclaration } from "../apply/declaration.ts";
import { someAmount } from "../base/bytes/first-layouts.ts";
import { fieldsOf } from "../base/bytes/layout.ts";
import { CAUSE } from "../base/codes.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { DEPOSITS_MAX } from "../base/money.ts";
import { type MinorUnits, trusted } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import type { DepositRefusal } from "../hooks.ts";
import type { KernelState } from "../state.ts";
import { accountOf } from "./open-account.ts";
import { postPayment } from "./post-payment.ts";

/** The low-level command behind `Bookmaker.deposit`. */
export interface Deposit extends Envelope {
  readonly type: "deposit";
  readonly amount: MinorUnits;
}

export const deposit: KernelDeclaration<Deposit, Booked, false> = {
  type: "deposit",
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
    const { amount } = command;
    if ((state.rules?.payments ?? "self") !== "self") return { code: "payments_off" };
    const refusal = depositRefusal(state, existing, amount);
    if (refusal !== undefined) return refusal;
    const account = accountOf(state, command.actor);
    const seq = postPayment(state, account, CAUSE.deposit, 0, amount);
    state.counters.deposits += amount;
    state.emitBalance(account, "deposit");
    if (existing === 0) state.emitBook();
    return seq;
  },

  answer: booked,
};

/** Says why a deposit is refused, if it is. @param own how much of the account's requested deposits is this very one */
export function depositRefusal(
  state: KernelState,
  account: number,
  amount: number,
  own = 0,
): DepositRefusal | undefined {
  const refusal = firstAnswer(state.hooks.refuseDeposit, (hook) => hook(state, account, amount, own));
  // Beyond this the sums would not be exact.
  const remaining = trusted<MinorUnits>(DEPOSITS_MAX - state.counters.deposits);
  return (
    refusal ??
    (amount > remaining ? { code: "limit_reached", limit: "deposit", window: "day", remaining } : undefined)
  );
}
