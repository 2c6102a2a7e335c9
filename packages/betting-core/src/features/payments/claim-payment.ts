// A withdrawal is handed over once. Whoever is about to pay it claims it first, and adds the provider's reference afterwards.
// A claim is no state: the withdrawal stays `requested` until it is confirmed or fails.
// Released cashiers know only four states.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import type { Decided } from "../../kernel/apply/declaration.ts";
import { added, fieldsOf, number, optional, reason, userId as user } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { UserId } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { moneyOfPerson } from "../purses/person-money.ts";
import { isColleagues } from "./claim-holders.ts";
import { closedAgain } from "./close-payment.ts";
import { holdCause, type HoldCause, holdRefusal, standingHolds } from "./holds.ts";
import { isUnderReview } from "./open-reviews.ts";
import { storePayment } from "./payment-steps.ts";
import { type PaymentView, paymentView } from "./payment-view.ts";
import {
  type Claim,
  type Claimant,
  claimant,
  isClaimOf,
  lastStepOf,
  type PaymentRecord,
} from "./payments-table.ts";
import { arePayoutsHeld } from "./payouts-held.ts";
import { providerReference, referenceFault } from "./references-table.ts";

/**
 * Without a reference, it asks for leave to send a withdrawal now. With one, it says that the provider has it. That is a fact,
 * so neither a hold nor a debt refuses it.
 */
export interface ClaimPayment extends Envelope {
  readonly type: "claimPayment";
  readonly paymentId: number;
  readonly by: Claimant;
  readonly providerReference?: string;
  /** The person or key that asks. Another holder gets no leave to send until a release; from version 9 on. */
  readonly holder?: UserId;
  /** The claim of this holder passes to the new one, because its key has ended. */
  readonly formerHolder?: UserId;
}

/**
 * An admin has looked at the withdrawal, or has made sure that the provider lacks it. This ends one thing: its oldest hold,
 * or else the claim of a person or of a restore.
 */
export interface ReleasePayment extends Envelope {
  readonly type: "releasePayment";
  readonly paymentId: number;
  readonly reason: string;
  /** It ends only the hold of this cause; from version 10 on. */
  readonly cause?: HoldCause;
}

/** The answer of a claim or a release. A repeat shows the payment as it is by then. */
export interface PaymentClaimed extends Changed {
  readonly payment: PaymentView;
}

const CLAIMED: Rejection = { code: "payment_claimed" };

export const claimPayment: Declaration<ClaimPayment, PaymentClaimed> = {
  type: "claimPayment",
  since: 4,
  actor: "any",
  body: fieldsOf({
    paymentId: number,
    by: claimant,
    providerReference: optional(providerReference),
    holder: added(SINCE.claimHolders, user),
    formerHolder: added(SINCE.claimHolders, user),
  }),
  request: ({ holder: _holder, formerHolder: _former, ...request }) => request,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  hasTrial: true,
  decide(state, { type, actor, paymentId, by, providerReference: reference, holder, formerHolder }, trialAt) {
    const payment = waitingWithdrawal(state, paymentId);
    if ("code" in payment) return payment;
    const { claim } = payment;
    const refusal =
      reference === undefined
        ? sendingRefusal(state, paymentId, payment, by)
        : referenceRefusal(state, claim, reference);
    if (refusal !== undefined) return refusal;
    const kept = claim?.by === "restore" ? undefined : claim;
    const changesHands = reference === undefined && isColleagues(kept?.holder, holder);
    if (changesHands && kept?.holder !== formerHolder) return CLAIMED;
    if (kept !== undefined && kept.reference === reference && !changesHands) return 0;
    if (trialAt !== undefined) return 0;
    const next = {
      by: kept?.by ?? by,
      at: kept?.at ?? state.at,
      ...present("reference", reference),
      ...present("holder", kept === undefined || changesHands ? holder : kept.holder),
    };
    storePayment(state, paymentId, { ...payment, claim: next });
    const userId = state.accounts.nameOf(payment.account);
    state.note(type, {
      actor,
      userId,
      after: { paymentId, by: next.by, ...present("reference", reference) },
    });
    return 1;
  },

  answer: claimedAnswer,
  refusal: (state, { paymentId }, code) => closedAgain(state, paymentId, code),
};

export const releasePayment: Declaration<ReleasePayment, PaymentClaimed> = {
  type: "releasePayment",
  since: 4,
  actor: "any",
  body: fieldsOf({ paymentId: number, reason, cause: added(SINCE.holds, holdCause) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: ({ paymentId }) => [{ kind: "payment", id: paymentId }],

  hasTrial: true,
  decide(state, { type, actor, paymentId, reason, cause }, trialAt) {
    const payment = waitingWithdrawal(state, paymentId);
    if ("code" in payment) return payment;
    const userId = state.accounts.nameOf(payment.account);
    const { claim, ...unclaimed } = payment;
    const hold = standingHolds(payment).find((each) => each.cause === (cause ?? each.cause));
    if (hold !== undefined && claim?.reference === undefined) {
      if (trialAt !== undefined) return 0;
      const holds = payment.holds!.map((each) =>
        each === hold ? { ...each, isReleased: true as const } : each,
      );
      storePayment(state, paymentId, { ...payment, holds });
      state.note(type, { actor, userId, reason, before: { paymentId, cause: hold.cause } });
      return 1;
    }
    if (claim === undefined || cause !== undefined) return 0;
    // A cashier may be sending it at this moment.
    if (claim.by === "cashier" || claim.reference !== undefined) return CLAIMED;
    if (trialAt !== undefined) return 0;
    storePayment(state, paymentId, unclaimed);
    state.note(type, { actor, userId, reason, before: { paymentId, by: claim.by } });
    return 1;
  },

  answer: claimedAnswer,
  refusal: (state, { paymentId }, code) => closedAgain(state, paymentId, code),
};

/** The claim of a waiting withdrawal may be among what a restore has lost. So the restore claims it. */
export function doubtWithdrawals(state: BookState): void {
  const { payments, at } = state;
  for (const id of payments.waiting()) {
    const payment = payments.inMemory(id) as PaymentRecord;
    if (payment.kind === "withdrawal" && payment.claim === undefined)
      payments.put(id, { ...payment, claim: { by: "restore", at } });
  }
}

/** This reads a file only if the payment has left memory, and then it always refuses. */
export function waitingWithdrawal({ payments }: BookState, paymentId: number): PaymentRecord | Rejection {
  const payment = payments.get(paymentId);
  if (payment === undefined) return { code: "payment_not_found", paymentId };
  if (payment.kind !== "withdrawal") return invalid("paymentId", "is not a withdrawal");
  const paymentState = lastStepOf(payment).state;
  return paymentState === "requested" ? payment : { code: "payment_closed", paymentState };
}

/** What the account or its person will have once the queued corrections are applied, whichever is less. */
export function moneyAfterCorrections(state: BookState, account: number): number {
  const money = Math.min(state.balanceOf(account), moneyOfPerson(state, account));
  return money - state.cashierHooks.owedToCorrections(state, account);
}

/** A cashier may take the claim of a restore, because it asks the provider before it sends. */
function sendingRefusal(
  state: BookState,
  paymentId: number,
  payment: PaymentRecord,
  by: Claimant,
): Rejection | undefined {
  const { account, claim } = payment;
  if (arePayoutsHeld(state)) return { code: "payouts_held" };
  if (isUnderReview(payment)) return { code: "review_required" };
  if (claim !== undefined && (claim.reference !== undefined || !isClaimOf(claim, by))) return CLAIMED;
  const held = holdRefusal(payment);
  if (held !== undefined) return held;
  if (moneyAfterCorrections(state, account) < state.payments.reviews.failedOf(account))
    return { code: "customer_in_debt" };
  const { isHeld, needsReview } = state.cashierHooks;
  return isHeld(state, { account, paymentId }) || needsReview.some((hook) => hook(state, account))
    ? { code: "review_required" }
    : undefined;
}

function referenceRefusal(
  { version }: BookState,
  claim: Claim | undefined,
  reference: string,
): Rejection | undefined {
  const isOther = (claim?.reference ?? reference) !== reference;
  return referenceFault(version, "providerReference", reference) ?? (isOther ? CLAIMED : undefined);
}

function claimedAnswer(
  state: BookState,
  { paymentId }: { readonly paymentId: number },
  { reference }: Decided,
): PaymentClaimed {
  const payment = state.payments.get(paymentId) as PaymentRecord;
  return { payment: paymentView(state, paymentId, payment), changed: reference === 1 };
}
