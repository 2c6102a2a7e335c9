// Finds payments by the text of a bank transfer, or by the bank's id of it.
import type { Book, PaymentsQuery, PaymentView } from "@quorumbook/betting-core";
import { invalidField } from "../../contract/invalid-field.ts";

/** @throws ProblemError `invalid_request` if the text has no reference, or that of a lost payment */
export function referredPayments(book: Book, text: string, filter: PaymentsQuery): PaymentView[] {
  const payments = book.readPayReferences(text).map(({ userId, lastingId }) => {
    const payment = book.findPayment({ lastingId });
    if (payment !== undefined) return payment;
    throw invalidField(
      "/payReference",
      `is that of a payment of customer id:${userId}, which a restore has lost`,
    );
  });
  const byBank = payments.length === 0 ? book.findPayment({ reference: text }) : undefined;
  if (byBank !== undefined) payments.push(byBank);
  if (payments.length === 0)
    throw invalidField(
      "/payReference",
      "is mistyped, cut or of another book. A whole one has 18 letters and digits",
    );
  return payments.filter((payment) =>
    (["state", "kind", "userId"] as const).every(
      (field) => (filter[field] ?? payment[field]) === payment[field],
    ),
  );
}
