// Payments in reports. Each step has its log index, so the same index always gives the same figures.
import type { Book } from "@quorumbook/betting-core";
import type { ReportQuery } from "@quorumbook/betting-core/internal";
import { everyItem } from "../offline/every-item.ts";

/** One row for each payment as it stood at that index. It belongs to the day of its last change until then. */
export function paymentRows(
  book: Book,
  { index, from = "", to = "9999" }: Omit<ReportQuery, "by">,
  dayOf: (at: number) => string,
) {
  const oldestFirst = [...everyItem((page) => book.payments(page))].toReversed();
  return oldestFirst.flatMap(({ id, userId, kind, steps: all, reference, requestedAt, breach }) => {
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
