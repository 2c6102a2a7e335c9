// A transfer that names a customer's own deposit pays that deposit. A new one would leave it open, to be credited again.
import { amount, type Book, type PaymentView, type UserId } from "@quorumbook/betting-core";
import { FINAL_AFTER_MS } from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import type { BookServices } from "../../services/book-services.ts";
import { waitingWith } from "../approvals/rivals.ts";
import { derivedSubjectOf } from "./derived-subject.ts";

interface Entry {
  readonly userId: string;
  readonly kind: string;
  readonly reference: string;
  readonly asNew?: true | undefined;
}

/** Returns the id of the deposit that this entry confirms, or has confirmed. It may read a file. */
export function depositToConfirm(
  services: BookServices,
  entry: Entry,
  paymentId?: number,
): number | undefined {
  if (paymentId === undefined && entry.asNew === true) return undefined;
  const found = depositExplaining(services.machine.book, entry, paymentId);
  const isTaken =
    found !== undefined && paymentId === undefined && isPromised(services, found, entry.reference);
  return isTaken ? undefined : found;
}

/**
 * Whether another row of a statement waits to confirm this deposit, so that this one is a further transfer. A confirmation
 * by hand does not count, because it is probably about this very transfer.
 */
export function isPromised(services: BookServices, paymentId: number, reference: string): boolean {
  const { lastingId = "", state } = services.machine.book.payment(paymentId) ?? {};
  const subject = `/${derivedSubjectOf(lastingId)}/`;
  if (state === "confirmed" || !reference.includes(subject)) return false;
  const isOtherRow = (text: string): boolean => text.includes(subject) && !text.includes(reference);
  return waitingWith(services, subject).some(({ body, effect }) => {
    const { reference: credited = "", statement } = body as { reference?: string; statement?: string };
    // The inbox has a statement as the table that statement-extract.ts writes.
    return statement === undefined
      ? effect?.fields?.["paymentId"] === paymentId && isOtherRow(credited)
      : statement.split("\n").some((line) => isOtherRow(line) && line.includes(",done,"));
  });
}

/** The references of the transfers that wait to be credited as a deposit's confirmation, by that deposit. */
export function waitingConfirmations(services: BookServices): Map<unknown, string> {
  return new Map(
    waitingWith(services, "/api/admin/payments").flatMap(({ body, effect }) => {
      const [paymentId, { reference }] = [effect?.fields?.["paymentId"], body as Partial<Entry>];
      return paymentId === undefined || reference === undefined ? [] : [[paymentId, reference] as const];
    }),
  );
}

/** The fields of `confirmPayment`. */
export function confirmation(
  paymentId: number,
  body: { readonly reference: string; readonly amount?: number; readonly sameTransfer?: true },
) {
  const { amount: arrived, ...others } = body;
  return { paymentId, ...others, ...(arrived !== undefined && { amount: amount(arrived) }) };
}

function depositExplaining(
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
