// The payments of the book that a row of a statement can be about.
import type { Book, PaymentKind, PaymentView } from "@quorumbook/betting-core";

/** What a provider says about one movement of money. */
export interface Movement {
  /** The provider's own id. */
  readonly reference: string;
  readonly lastingId?: string | undefined;
  readonly userId?: string | undefined;
  /** A statement may not say it. */
  readonly kind?: PaymentKind | undefined;
  readonly amount: number;
  readonly status: "pending" | "done" | "failed";
  readonly reason?: string | undefined;
}

export function paymentOf(
  book: Book,
  { reference, lastingId }: Pick<Movement, "reference" | "lastingId">,
): PaymentView | undefined {
  return (
    book.findPayment({ reference }) ?? (lastingId === undefined ? undefined : book.findPayment({ lastingId }))
  );
}

export function waitingWithdrawals(book: Book): PaymentView[] {
  const all: PaymentView[] = [];
  const query = { state: "requested", kind: "withdrawal", limit: 200 } as const;
  for (let page = book.payments(query); ; page = book.payments({ ...query, cursor: page.nextCursor })) {
    all.push(...page.items);
    if (page.nextCursor === null) return all;
  }
}
