// A customer asks to pay in or out, in a book whose money moves through a cashier.

import type { Declaration } from "../../all-features/declared.ts";
import { depositRefusal } from "../../kernel/accounts/deposit.ts";
import { accountOf } from "../../kernel/accounts/open-account.ts";
import { withdrawalRefusal } from "../../kernel/accounts/withdraw.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, oneOf } from "../../kernel/base/bytes/layout.ts";
import type { MinorUnits } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { moneyRefusalAgain } from "./money-refusal-again.ts";
import { openPayment, recentRequestsOf } from "./payment-steps.ts";
import { type PaymentBooked, paymentBooked } from "./payment-view.ts";

const WAITING_PAYMENTS_MAX = 10;
const REQUESTS_IN_A_DAY_MAX = 50;

/** A deposit waits without moving money. A withdrawal leaves the balance at once, and is held until it is decided. */
export interface RequestPayment extends Envelope {
  readonly type: "requestPayment";
  readonly kind: "deposit" | "withdrawal";
  readonly amount: MinorUnits;
}

export const requestPayment: Declaration<RequestPayment, PaymentBooked, false> = {
  type: "requestPayment",
  since: 3,
  actor: "customer",
  body: fieldsOf({
    kind: oneOf(["deposit", "withdrawal"], { deposit: 3, withdrawal: 3 }),
    amount: someAmount,
  }),
  // A deposit that is requested again after a day moves no money by itself.
  keyLifetime: ({ kind }) => (kind === "withdrawal" ? "permanent" : "day"),
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "actor",

  decide(state, { actor, kind, amount }) {
    if (state.rules?.payments !== "cashier" || state.rules.site !== undefined)
      return { code: "payments_off" };
    const existing = state.accounts.find(actor);
    const refusal = (kind === "deposit" ? depositRefusal : withdrawalRefusal)(state, existing, amount);
    if (refusal !== undefined) return refusal;
    const waiting = [...state.payments.waiting(existing)].length;
    if (waiting >= WAITING_PAYMENTS_MAX || recentRequestsOf(state, existing).length >= REQUESTS_IN_A_DAY_MAX)
      return { code: "too_many_payments" };
    const account = accountOf(state, actor);
    if (existing === 0) state.emitBalance(account, "welcome");
    const id = openPayment(state, account, kind, { state: "requested", amount });
    return kind === "withdrawal" ? state.accounts.lastPosting.get(account) : id;
  },

  answer: (state, { kind }, { reference, index }) =>
    paymentBooked(
      state,
      kind === "withdrawal" ? state.ledger.reference.get(reference) : reference,
      "requested",
      index,
    ),

  refusal: (state, { actor, amount }, code) => moneyRefusalAgain(state, actor, amount, code),
};
