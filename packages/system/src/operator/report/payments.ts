// Payments in reports. Each step has its log index, so the same index always gives the same figures.
import type { Book, PaymentView } from "@quorumbook/betting-core";
import { everyItem } from "../offline/every-item.ts";
import type { ReportQuery } from "./sum-ledger.ts";

export const PAYMENT_FIGURES = ["requested", "held", "chargebacks"] as const;

/** Oldest first, without those that the archive has forgotten. */
export function paymentsOf(book: Book): PaymentView[] {
  return [...everyItem((page) => book.payments(page))].toReversed();
}

/** What one step of a payment adds to the deposits and the withdrawals that wait. */
export function changeOf({ kind, steps }: PaymentView, place: number): { requested: number; held: number } {
  const waiting = (step: PaymentView["steps"][number] | undefined): number =>
    step?.state === "requested" ? step.amount : 0;
  const more = waiting(steps[place]) - waiting(steps[place - 1]);
  return { requested: kind === "deposit" ? more : 0, held: kind === "withdrawal" ? more : 0 };
}

/** One row for each payment as it stood at that index. It belongs to the day of its last change until then. */
export function paymentRows(
  book: Book,
  { index, from = "", to = "9999" }: Omit<ReportQuery, "by">,
  dayOf: (at: number) => string,
) {
  return paymentsOf(book).flatMap(({ id, userId, kind, steps: all, reference, requestedAt, breach }) => {
    const steps = all.filter((step) => step.index <= index);
    const last = steps.at(-1);
    if (last === undefined || dayOf(last.at) < from || dayOf(last.at) > to) return [];
    const wasConfirmed = steps.some(({ state }) => state === "confirmed");
    return {
      payment: id,
      reference: (wasConfirmed && reference) || "",
      customer: userId,
      kind,
      state: last.state,
      requestedAt: new Date(requestedAt).toISOString(),
      decidedAt: last.state === "requested" ? "" : new Date(last.at).toISOString(),
      breach: (wasConfirmed && breach) || "",
      amount: last.amount,
    };
  });
}
