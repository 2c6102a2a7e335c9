// Takes money from outside into an account.

import { someAmount } from "../../base/bytes/first-layouts.ts";
import { fieldsOf } from "../../base/bytes/layout.ts";
import { CAUSE } from "../../base/codes.ts";
import type { Rejection, RejectionCode, RejectionOf } from "../../base/rejections.ts";
import type { MinorUnits, UserId } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { booked, type Booked } from "../../state/views/answers.ts";
import { excluded } from "./breaks.ts";
import { depositLimitReached } from "./limits.ts";
import { notVerified } from "./not-verified.ts";
import { accountOf } from "./open-account.ts";
import { addPaidIn } from "./paid-in.ts";
import { postPayment } from "./purses.ts";
import { tooLittleToWithdraw } from "./withdraw.ts";

export interface Deposit extends Envelope {
  readonly type: "deposit";
  readonly amount: MinorUnits;
}

export const deposit: Declaration<Deposit, Booked, false> = {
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
    addPaidIn(state, account, amount);
    const seq = postPayment(state, account, CAUSE.deposit, 0, amount);
    state.counters.deposits += amount;
    state.emitBalance(account, "deposit");
    if (existing === 0) state.emitBook();
    return seq;
  },

  answer: booked,

  refusal: (state, { actor, amount }, code) => moneyRefusalAgain(state, actor, amount, code),
};

/** Says why a deposit is refused, if it is. @param own how much of the account's requested deposits is this very one */
export function depositRefusal(
  state: BookState,
  account: number,
  amount: number,
  own = 0,
): RejectionOf<"excluded" | "not_verified" | "limit_reached"> | undefined {
  return (
    excluded(state, account, state.at) ??
    notVerified(state, account) ??
    depositLimitReached(state, account, amount, own)
  );
}

/** Rebuilds the details of a refused deposit or withdrawal for a repeat. */
export function moneyRefusalAgain(
  state: BookState,
  user: UserId,
  amount: MinorUnits,
  code: RejectionCode,
): Rejection | undefined {
  const account = state.accounts.find(user);
  if (code === "insufficient_balance") return tooLittleToWithdraw(state, account);
  if (code === "excluded") return excluded(state, account, state.at) ?? { code, excludedUntil: state.at };
  if (code !== "limit_reached") return undefined;
  const reached = depositLimitReached(state, account, amount);
  return reached ?? { code, limit: "deposit", window: "day", remaining: amount };
}
