// A transfer that names a customer's own deposit pays that deposit. A new one would leave it open, to be credited again.
import type { Book, PaymentView, UserId } from "@quorumbook/betting-core";
import { FINAL_AFTER_MS } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import { derivedSubjectOf } from "./derived-subject.ts";

interface Entry {
  readonly userId: string;
  readonly kind: string;
  readonly reference: string;
}

/** Returns the id of the deposit that this entry confirms, or has confirmed. It may read a file. */
export function depositExplaining(
  book: Book,
  { userId, kind, reference }: Entry,
  paymentId?: number,
): number | undefined {
  if (paymentId !== undefined) {
    const named = book.payment(paymentId);
    if (kind === "deposit" && named?.kind === kind && named.userId === userId) return paymentId;
    throw invalidField("/paymentId", "must be a deposit of this customer");
  }
  if (kind !== "deposit") return undefined;
  const booked = book.findPayment({ reference });
  const named = book.readPayReferences(reference).map(({ lastingId }) => lastingId);
  const isNamed = ({ lastingId = "" }: PaymentView): boolean =>
    named.includes(lastingId) || reference.includes(`/${derivedSubjectOf(lastingId)}/`);
  if (booked !== undefined) return booked.userId === userId && isNamed(booked) ? booked.id : undefined;
  const own = { userId: userId as UserId, kind } as const;
  // Any other reference names nothing, and must not cost a search in the archive.
  if (named.length === 0 && !reference.includes("/p")) return undefined;
  return [
    ...book.payments({ ...own, state: "requested" }).items,
    ...book.payments({ ...own, limit: 50 }).items,
  ].find((deposit) => isNamed(deposit) && canBeConfirmed(book, deposit))?.id;
}

/** A deposit that has failed or was cancelled can still be confirmed for a while. */
export function canBeConfirmed(book: Book, { kind, state, decidedAt }: PaymentView): boolean {
  return kind === "deposit" && state !== "confirmed" && book.at < (decidedAt ?? book.at) + FINAL_AFTER_MS;
}
