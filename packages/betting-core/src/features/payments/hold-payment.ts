// A node reports a reason to hold a withdrawal that the book cannot see, such as a disabled account.

import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, number } from "../../kernel/base/bytes/layout.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { hasHadHold, holdCause, type HoldCause, newHold } from "./holds.ts";
import { storePayment } from "./payment-steps.ts";
import { lastStepOf } from "./payments-table.ts";

/**
 * Keeps a waiting withdrawal from every payer until `releasePayment`. It changes nothing if the withdrawal has had a hold of
 * this cause, has ended, or has been claimed by a payer, who may be sending it.
 */
export interface HoldPayment extends Envelope {
  readonly type: "holdPayment";
  readonly paymentId: number;
  readonly cause: HoldCause;
}

export const holdPayment: Declaration<HoldPayment, Changed> = {
  type: "holdPayment",
  since: SINCE.holds,
  actor: "any",
  body: fieldsOf({ paymentId: number, cause: holdCause }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  decide(state, { type, actor, paymentId, cause }) {
    const payment = state.payments.inMemory(paymentId);
    if (payment?.kind !== "withdrawal" || lastStepOf(payment).state !== "requested") return 0;
    if (hasHadHold(payment, cause) || (payment.claim?.by ?? "restore") !== "restore") return 0;
    storePayment(state, paymentId, {
      ...payment,
      holds: [...(payment.holds ?? []), newHold(state, cause, actor)],
    });
    state.note(type, { actor, userId: state.accounts.nameOf(payment.account), after: { paymentId, cause } });
    return 1;
  },

  answer: changedOrNot,
};
