// Commands about payments that have left memory. `apply` reads no file, so the node answers them. They change nothing,
// because such a payment is closed for good.

import type { Rejection } from "../../kernel/base/rejections.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type ClaimPayment, type ReleasePayment, waitingWithdrawal } from "./claim-payment.ts";
import { type CancelPayment, type FailPayment, paymentToClose } from "./close-payment.ts";
import { confirmedOrRefused, type ConfirmPayment, type EnterPayment } from "./confirm-payment.ts";
import { type PaymentBooked, paymentBooked } from "./payment-view.ts";

type PaymentCommand =
  CancelPayment | FailPayment | ConfirmPayment | EnterPayment | ClaimPayment | ReleasePayment;

const TYPES: ReadonlySet<string> = new Set<PaymentCommand["type"]>([
  "cancelPayment",
  "failPayment",
  "confirmPayment",
  "enterPayment",
  "claimPayment",
  "releasePayment",
]);

export function isPaymentCommand(command: { readonly type: string }): command is PaymentCommand {
  return TYPES.has(command.type);
}

export function needsOldPayment({ payments, references }: BookState, command: PaymentCommand): boolean {
  if (command.type !== "enterPayment" && payments.isArchived(command.paymentId)) return true;
  return (
    (command.type === "confirmPayment" || command.type === "enterPayment") &&
    payments.isArchived(references.find(command.reference))
  );
}

/** @returns the first answer of a confirmation that is repeated, or a refusal */
export function answerAboutOldPayment(
  state: BookState,
  command: PaymentCommand,
): PaymentBooked | Rejection | undefined {
  if (command.type === "cancelPayment" || command.type === "failPayment") {
    const payment = paymentToClose(state, command);
    return "code" in payment ? payment : undefined;
  }
  if (command.type === "claimPayment" || command.type === "releasePayment")
    return waitingWithdrawal(state, command.paymentId) as Rejection;
  const known = confirmedOrRefused(state, command);
  return typeof known === "number" ? paymentBooked(state, known, "confirmed", 0) : known;
}
