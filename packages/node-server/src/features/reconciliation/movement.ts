// What the provider says about one movement of money, and what the book must do to agree.
// Reports of a cashier and rows of a statement both pass through `nextStep`, which names the next command until the
// book agrees. That makes both safe to repeat, in any order.
import {
  amount,
  type Book,
  type CommandOf,
  type PaymentKind,
  type PaymentView,
  type UserId,
} from "@quorumbook/betting-core";
import { FINAL_AFTER_MS, isNewFailure } from "@quorumbook/betting-core/internal";
import { type Movement, paymentOf } from "@quorumbook/sources/statement-tables";

type Types =
  "claimPayment" | "confirmPayment" | "failPayment" | "enterPayment" | "recoverPayment" | "doubtDeposit";
export type Unsigned = { [Type in Types]: Omit<CommandOf<Type>, "actor"> }[Types];

/** With neither a command nor a conflict, the book agrees. */
export interface Step {
  readonly payment?: PaymentView | undefined;
  readonly command?: Unsigned;
  /** Why a person must decide. */
  readonly conflict?: string;
}

/**
 * A statement is complete, but its ids may be others than the book's. A cashier's report has the right ids, but may come out
 * of order. So the same disagreement can be harmless in one, and need a person in the other.
 */
export interface Statement {
  has(reference: string | null): boolean;
  /** Whether a person has asked to confirm this deposit with another row, which waits for a second admin. */
  isPromised?(paymentId: number, reference: string): boolean;
  /** Finds a waiting withdrawal by the reference of its claim. */
  claimed(reference: string): PaymentView | undefined;
}

/** Call it again after each command, until the book agrees. */
export function nextStep(book: Book, movement: Movement, statement?: Statement): Step {
  const payment = paymentOf(book, movement) ?? statement?.claimed(movement.reference);
  if (payment !== undefined && (movement.userId ?? payment.userId) !== payment.userId)
    return { payment, conflict: `The book has it for customer ${payment.userId}.` };
  if (movement.kind === "chargeback" && payment?.kind !== "chargeback")
    return newChargeback(movement, payment);
  if (payment === undefined) return unknown(book, movement, statement);
  if ((movement.kind ?? payment.kind) !== payment.kind)
    return { payment, conflict: `The book has it as a ${payment.kind}.` };
  const isFixed = payment.kind !== "deposit" || payment.reference === movement.reference;
  if (isFixed && payment.amount !== movement.amount)
    return { payment, conflict: "The book has another amount." };
  if (payment.kind === "chargeback")
    return {
      payment,
      ...(movement.status === "failed" && { conflict: "The book has taken this money back." }),
    };
  const known = payment.kind === "deposit" ? knownDeposit : knownWithdrawal;
  return { payment, ...known(payment, movement, statement, book) };
}

/** @param deposit the payment that it takes back, if the provider names it */
function newChargeback(movement: Movement, deposit: PaymentView | undefined): Step {
  const { reference, status, userId = deposit?.userId } = movement;
  if (status !== "done") return {};
  if (deposit?.reference === reference)
    return {
      payment: deposit,
      conflict: "This chargeback has the reference of its deposit. Enter it with one of its own.",
    };
  return userId === undefined ? NO_CUSTOMER : { command: entering("chargeback", userId, movement) };
}

const NO_CUSTOMER: Step = { conflict: "The book lacks it, and it names no customer that the book has." };
const NO_NAME: Step = {
  conflict: "It names no customer that the book has. Its pay reference may be missing, cut or mistyped.",
};

function unknown(book: Book, movement: Movement, statement: Statement | undefined): Step {
  const { kind, status, reference, lastingId, userId } = movement;
  // A payout that has failed is entered too, or a late report that it was sent would take its money.
  const isLateProof = kind === "withdrawal" && lastingId !== undefined && statement === undefined;
  if (status === "failed" ? !isLateProof : status === "pending" && kind === "deposit") return {};
  if (userId === undefined || !book.hasAccount(userId as UserId))
    return statement !== undefined && lastingId === undefined ? NO_NAME : NO_CUSTOMER;
  if (kind !== "deposit" && kind !== "withdrawal")
    return { conflict: "The book lacks it, and its type is not known." };
  if (book.restores().length === 0) return { conflict: "The book lacks it, although it was never restored." };
  const twin =
    lastingId === undefined && statement !== undefined ? twinOf(book, movement, statement) : undefined;
  if (twin?.kind === "deposit" && twin.state === "requested")
    return { payment: twin, command: { type: "confirmPayment", paymentId: twin.id, reference } };
  if (twin !== undefined)
    return { payment: twin, conflict: "It has no lasting id, and may be this payment of the same amount." };
  const lost = { userId: userId as UserId, kind, amount: amount(movement.amount), reference };
  return { command: { type: "recoverPayment", ...lost, ...(lastingId !== undefined && { lastingId }) } };
}

/** A payment of the same customer, kind and amount that no other row accounts for. */
export function twinOf(
  book: Book,
  { userId, kind, amount }: Movement,
  statement: Statement,
): PaymentView | undefined {
  return book
    .payments({ userId: userId as UserId, limit: 200 })
    .items.find(
      (each) =>
        each.kind === kind &&
        each.amount === amount &&
        (each.state === "requested" || each.state === "confirmed") &&
        !statement.has(each.reference ?? each.claim?.reference ?? null),
    );
}

function knownDeposit(
  payment: PaymentView,
  movement: Movement,
  statement: Statement | undefined,
  book: Book,
): Step {
  const { id: paymentId, state, decidedAt } = payment;
  const { reference, status } = movement;
  if (status === "pending") return {};
  if (status === "failed") {
    if (state === "requested") return { command: failing(paymentId, movement) };
    return state === "confirmed" ? failedAfterCredit(payment, reference, statement, book) : {};
  }
  // A deposit that was confirmed by hand has the reference of its transfer as a second one.
  if (state === "confirmed" && book.findPayment({ reference })?.id === paymentId) return {};
  if (payment.reference === reference) return {};
  if (state !== "confirmed" && statement?.isPromised?.(paymentId, reference) === true)
    return { command: entering("deposit", payment.userId, movement) };
  if (state !== "confirmed" && book.at < (decidedAt ?? book.at) + FINAL_AFTER_MS)
    return { command: { type: "confirmPayment", paymentId, reference, amount: amount(movement.amount) } };
  if (state === "confirmed" && statement?.has(payment.reference) === false)
    return { conflict: `The book has credited it with the reference ${payment.reference}.` };
  // The customer has paid a second time, or more than 30 days late.
  return { command: entering("deposit", payment.userId, movement) };
}

/** A failure under another reference may be that of an earlier attempt. A statement would show that, but a report does not. */
function failedAfterCredit(
  payment: PaymentView,
  reference: string,
  statement: Statement | undefined,
  book: Book,
): Step {
  const { id: paymentId, reference: credited, failedReference, decidedAt, steps } = payment;
  const isOwn = reference === credited;
  if (!isNewFailure(reference, credited, failedReference)) return {};
  // The inbox takes no payment that is closed for good.
  if (statement !== undefined || book.at >= decidedAt! + FINAL_AFTER_MS)
    return isOwn ? { conflict: "It has failed, but the book has credited it." } : {};
  const isRepeat = !isOwn && steps.some(({ state }) => state === "failed");
  return isRepeat ? {} : { command: { type: "doubtDeposit", paymentId, reference } };
}

function knownWithdrawal(payment: PaymentView, movement: Movement, statement: Statement | undefined): Step {
  const { id: paymentId, state } = payment;
  const { reference, status } = movement;
  const known = payment.reference ?? payment.claim?.reference;
  if (state === "failed" || state === "cancelled") {
    // A report may be older than the failure that the provider has reported under the same reference.
    const isPaid =
      statement === undefined
        ? status === "done" && known !== reference
        : status !== "failed" && payment.reference !== reference;
    return isPaid ? { conflict: "The provider has it, but the book has given the money back." } : {};
  }
  if (state === "requested" && status === "done")
    return { command: { type: "confirmPayment", paymentId, reference } };
  const isOther = known !== undefined && known !== reference;
  // The provider may have refused a repeat, and have paid the first.
  if (isOther && status === "failed")
    return { conflict: `The book has it with the reference ${known}, which may not have failed.` };
  if (isOther && (statement !== undefined || status === "done"))
    return { conflict: `The book has it with the reference ${known}. It may have been paid twice.` };
  if (known === undefined)
    return { command: { type: "claimPayment", paymentId, by: "cashier", providerReference: reference } };
  return status === "failed" ? { command: { ...failing(paymentId, movement), despiteClaim: true } } : {};
}

export function entering(kind: PaymentKind, userId: string, movement: Movement): Unsigned {
  const { reference } = movement;
  return { type: "enterPayment", userId: userId as UserId, kind, amount: amount(movement.amount), reference };
}

function failing(paymentId: number, { reason = "Refused by the provider" }: Movement) {
  return { type: "failPayment", paymentId, reason } as const;
}
