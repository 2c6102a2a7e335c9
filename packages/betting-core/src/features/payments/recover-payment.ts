// Enters the request of a payment that the provider has, and that a restore has lost.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { someAmount } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, oneOf, optional, userId, word } from "../../kernel/base/bytes/layout.ts";
import { CHARGEBACKS_MAX } from "../../kernel/base/money.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { MinorUnits, UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { findByLastingId, findByReference, LASTING_ID } from "./lasting-ids.ts";
import { notePayment, openPayment } from "./payment-steps.ts";
import { type PaymentBooked, paymentBooked } from "./payment-view.ts";
import { providerReference, referenceFault } from "./references-table.ts";

/**
 * The payment then waits, and is confirmed or fails like any other. No rule refuses it. A withdrawal takes its money whatever
 * the balance is, and counts as sent.
 */
export interface RecoverPayment extends Envelope {
  readonly type: "recoverPayment";
  readonly userId: UserId;
  readonly kind: "deposit" | "withdrawal";
  readonly amount: MinorUnits;
  /** The provider's id of the movement. */
  readonly reference: string;
  /** The payment keeps this id. One that was entered by hand has none. */
  readonly lastingId?: string;
}

export const recoverPayment: Declaration<RecoverPayment, PaymentBooked> = {
  type: "recoverPayment",
  since: 4,
  actor: "any",
  body: fieldsOf({
    userId,
    kind: oneOf(["deposit", "withdrawal"], { deposit: 4, withdrawal: 4 }),
    amount: someAmount,
    reference: providerReference,
    lastingId: optional(word),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ userId }) => [{ kind: "account", userId }],

  decide(state, command) {
    const { accounts, bookNames, counters, payments, recovered, at } = state;
    const { type, actor, kind, amount, reference, lastingId } = command;
    const fault = referenceFault(state.version, "reference", reference);
    if (fault !== undefined) return fault;
    const paymentId = knownAs(state, command);
    if (paymentId !== 0) return { code: "reference_used", paymentId };
    const name = bookNames.present;
    if (name?.restore === undefined)
      return invalid("reference", "cannot be lost: this book was never restored");
    if (lastingId !== undefined && (!LASTING_ID.test(lastingId) || lastingId.startsWith(name.bookId)))
      return invalid("lastingId", "is not that of a payment from before a restore");
    const account = accounts.find(command.userId);
    if (account === 0) return invalid("userId", "has no account");
    // No balance bounds these sums.
    const gone = kind === "withdrawal" ? counters.withdrawals : 0;
    if (gone + payments.waitingSums[kind] + amount > CHARGEBACKS_MAX)
      return invalid("amount", "is more than the book can hold");
    const id = openPayment(
      state,
      account,
      kind,
      { state: "requested", amount },
      {
        ...present("lastingId", lastingId),
        ...(kind === "withdrawal" && { claim: { by: "cashier", at, reference } }),
      },
    );
    recovered.add(reference, id);
    if (lastingId !== undefined) recovered.add(lastingId, id);
    notePayment(state, type, actor, id);
    return id;
  },

  answer: (state, _command, { reference, index }) => paymentBooked(state, reference, "requested", index),
  refusal: (state, command, code) =>
    code === "reference_used" ? { code, paymentId: knownAs(state, command) } : undefined,
};

function knownAs(state: BookState, { lastingId = "", reference }: RecoverPayment): number {
  return findByLastingId(state, lastingId) || findByReference(state, reference);
}
