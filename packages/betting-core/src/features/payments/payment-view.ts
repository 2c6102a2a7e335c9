// Payments as queries, answers and events show them.

import type { BookState } from "../../all-features/book-state.ts";
import type { Booked, Changed } from "../../kernel/apply/answers.ts";
import { present } from "../../kernel/base/present.ts";
import type { PaymentState } from "../../kernel/base/refusal-details.ts";
import type { MinorUnits, UnixMillis, UserId } from "../../kernel/base/units.ts";
import { type Page, pageOf, type PageQuery } from "../lists/paging.ts";
import { type PaymentHold, standingHolds } from "./holds.ts";
import { lastingIdOf } from "./lasting-ids.ts";
import { isSent, isUnderReview } from "./open-reviews.ts";
import { payReferenceOf } from "./pay-references.ts";
import {
  type Breach,
  type Claim,
  lastStepOf,
  type PaymentKind,
  type PaymentRecord,
  type PaymentStep,
} from "./payments-table.ts";

/** A deposit, withdrawal or chargeback that goes through a cashier. */
export interface PaymentView {
  readonly id: number;
  /** No restore repeats or changes this id, so give it to the provider. A book has it from version 4 on. */
  readonly lastingId?: string;
  /** People give these 18 characters with a bank transfer. They have a check, and name the customer; from version 4 on. */
  readonly payReference?: string;
  readonly userId: UserId;
  readonly kind: PaymentKind;
  readonly amount: MinorUnits;
  readonly state: PaymentState;
  readonly reference: string | null;
  readonly requestedAt: UnixMillis;
  readonly decidedAt: UnixMillis | null;
  readonly reason: string | null;
  /** This is set if a deposit arrived against an exclusion, a limit or `verifiedOnly`. The operator should pay it back. */
  readonly breach?: Breach;
  /** This is set once somebody may have sent a withdrawal to the provider. */
  readonly claim?: Claim;
  /** An admin must release each of these before anybody sends the withdrawal. The oldest is first. */
  readonly holds?: readonly PaymentHold[];
  /** Staff must still review the profit in this withdrawal, or the failure of this deposit. */
  readonly underReview?: true;
  /** After this deposit was credited, the provider has reported a failure under this reference. */
  readonly failedReference?: string;
  /** These are all states that the payment has had, oldest first. */
  readonly steps: readonly Pick<PaymentStep, "state" | "at" | "index" | "amount">[];
}

/** The answer of every command about a payment. */
export interface PaymentBooked extends Booked, Changed {
  readonly payment: PaymentView;
}

export interface PaymentsQuery extends PageQuery {
  readonly userId?: UserId;
  readonly state?: PaymentState;
  readonly kind?: PaymentKind;
  /** Leaves out the withdrawals that nobody may send before their review. */
  readonly skipHeld?: boolean;
  /** Leaves out the payments for which it returns true, so that they take no room in the page. */
  readonly skip?: (payment: PaymentView) => boolean;
}

export function paymentView(book: BookState, id: number, payment: PaymentRecord): PaymentView {
  const { account, kind, steps } = payment;
  const { state, at, amount, reason = null } = lastStepOf(payment);
  const confirmed = steps.find((step) => step.state === "confirmed");
  const holds = state === "requested" && payment.claim?.reference === undefined ? standingHolds(payment) : [];
  return {
    id,
    ...present("lastingId", lastingIdOf(book, id, payment)),
    ...present("payReference", payReferenceOf(book, id, payment)),
    userId: book.accounts.nameOf(account),
    kind,
    amount,
    state,
    reference: confirmed?.reference ?? null,
    requestedAt: (steps[0] as PaymentStep).at,
    decidedAt: state === "requested" ? null : at,
    reason,
    ...present("breach", confirmed?.breach),
    ...present("claim", payment.claim),
    ...(holds.length > 0 && { holds }),
    ...(isUnderReview(payment) && { underReview: true }),
    ...present("failedReference", payment.review?.reference),
    steps: steps.map((step) => ({ state: step.state, at: step.at, index: step.index, amount: step.amount })),
  };
}

/** Answers with the payment as it was when it reached that state. @param index the entry that is answered */
export function paymentBooked(
  state: BookState,
  id: number,
  reached: PaymentState,
  index: number,
): PaymentBooked {
  const { claim, review, ...payment } = state.payments.get(id) as PaymentRecord;
  const then = {
    ...payment,
    holds: [],
    // A claim can come after the request, but not after the decision.
    ...(reached !== "requested" && claim && { claim }),
    steps: payment.steps.slice(0, payment.steps.findIndex((step) => step.state === reached) + 1),
  };
  const { balance, seq, index: stepIndex } = lastStepOf(then);
  const wasOpen = payment.kind !== "deposit" && review && stepIndex < (review.ended?.index ?? Infinity);
  const view: PaymentView = { ...paymentView(state, id, then), ...(wasOpen && { underReview: true }) };
  return { payment: view, balance, seq, changed: stepIndex === index };
}

/** Waiting payments come oldest first, because they are a queue. All other lists begin with the newest. */
export function paymentsPage(state: BookState, query: PaymentsQuery): Page<PaymentView> {
  const { accounts, files, payers, payments } = state;
  const account = query.userId === undefined ? undefined : accounts.find(query.userId);
  const view = (id: number): PaymentView | undefined => {
    const payment = payments.get(id) as PaymentRecord;
    if (query.skipHeld === true && isUnderReview(payment) && !isSent(payment)) return undefined;
    const reached = lastStepOf(payment).state;
    const fits = payment.kind === (query.kind ?? payment.kind) && reached === (query.state ?? reached);
    if (!fits) return undefined;
    const shown = paymentView(state, id, payment);
    return query.skip?.(shown) === true ? undefined : shown;
  };
  if (query.state === "requested") {
    const ids = payments.waiting(account)[Symbol.iterator]();
    const after = (last: number): number => {
      for (let next = ids.next(); next.done !== true; next = ids.next())
        if (next.value > last) return next.value;
      return 0;
    };
    return pageOf(files, query, query.cursor === undefined ? after(0) : 0, after, view, after);
  }
  if (account === undefined) {
    const older = (id: number): number => Math.min(id - 1, payments.count);
    return pageOf(files, query, payments.count, older, view, older);
  }
  // A cursor of somebody else's list must not lead into it.
  const previous = (id: number): number => {
    const payment = payments.get(id);
    return payment?.account === account ? payment.previous : 0;
  };
  return pageOf(files, query, payers.get(account)?.newest ?? 0, previous, view, previous);
}

/** A payment is new, or has another state. */
export interface PaymentChanged {
  readonly type: "paymentChanged";
  readonly userId: UserId;
  readonly payment: PaymentView;
}
