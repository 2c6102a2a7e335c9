// The reference that a person types into a bank transfer. It holds the customer and the payment's serial number, so it still
// names both when a restore has lost the payment. Like the lasting id, it follows from the book and takes no room.
//
// A restored book gives the numbers of lost payments to new ones. So at each restore, serial numbers jump to the clock, which
// counts 32 a second. No book keeps up with that, so they pass all that were lost.

import type { BookState } from "../../all-features/book-state.ts";
import { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { codeOf, numbersIn } from "./checked-code.ts";
import { findByLastingId } from "./lasting-ids.ts";
import type { PaymentRecord } from "./payments-table.ts";

/** These last until the year 2106. The customer has the other 43 bits. */
const SERIALS = 1n << 37n;
const SERIALS_PER_SECOND = 32;
/** A user's id is a time in milliseconds, which stays below this as long. Any other id is hashed to a number above it. */
const HASHED_FROM = Number(1n << 42n);
/** Unless a reference names an account by its id, it is believed only this far beyond the book's last payment. */
const LOST_PAYMENTS_MAX = 100_000;

/** What a pay reference says. After a restore, the book may lack the payment, and even the customer's account. */
export interface ReferredPayment {
  readonly userId: UserId;
  readonly lastingId: string;
}

/** While the book had this id, it made the payments after `payments`, and added `jump` to their numbers. */
interface Era {
  readonly bookId: string;
  readonly payments: number;
  readonly jump: number;
}

/** It is undefined in a book that has no id yet. */
export function payReferenceOf(state: BookState, id: number, payment: PaymentRecord): string | undefined {
  const eras = erasOf(state);
  const era = eras.findLast(({ payments }) => payments < id);
  if (era === undefined) return undefined;
  const serial = serialBeforeLoss(eras, payment) ?? era.jump + id;
  const customer = customerNumberOf(state.accounts.nameOf(payment.account));
  return codeOf(BigInt(customer) * SERIALS + (BigInt(serial) % SERIALS));
}

/** This reads a file if a payment has left memory. */
export function readPayReferences(state: BookState, text: string): ReferredPayment[] {
  return [...new Set(numbersIn(text))].flatMap(
    (number) => referredBy(state, Number(number / SERIALS), Number(number % SERIALS)) ?? [],
  );
}

function referredBy(state: BookState, customer: number, serial: number): ReferredPayment | undefined {
  const { accounts, payments } = state;
  const eras = erasOf(state);
  const era = eraOf(eras, serial);
  if (era === undefined) return undefined;
  const lastingId = `${era.bookId}-${serial - era.jump}`;
  const payment = payments.get(findByLastingId(state, lastingId));
  if (payment !== undefined) {
    const userId = accounts.nameOf(payment.account);
    return customerNumberOf(userId) === customer ? { userId, lastingId } : undefined;
  }
  // Nothing has been lost since the last restore.
  if (era === eras.at(-1)) return undefined;
  const userId = payerOfLost(state, customer, serial - era.jump);
  return userId && { userId, lastingId };
}

function payerOfLost({ accounts, payments }: BookState, customer: number, id: number): UserId | undefined {
  const isLikely = id <= payments.count + LOST_PAYMENTS_MAX;
  if (customer < HASHED_FROM) {
    const userId = String(customer) as UserId;
    return isLikely || accounts.find(userId) !== 0 ? userId : undefined;
  }
  if (!isLikely) return undefined;
  const all = Array.from({ length: accounts.count }, (_, at) => accounts.nameOf(at + 1));
  const [payer, rival] = all.filter((userId) => customerNumberOf(userId) === customer);
  return rival === undefined ? payer : undefined;
}

function customerNumberOf(userId: UserId): number {
  if (/^[1-9]\d*$/.test(userId) && Number(userId) < HASHED_FROM) return Number(userId);
  const { low, high } = new Hasher().start(0).text(userId).finish();
  return HASHED_FROM + (high >>> 22) * 0x1_0000_0000 + (low >>> 0);
}

/** A payment that was lost and entered again keeps its reference. */
function serialBeforeLoss(eras: readonly Era[], { lastingId = "" }: PaymentRecord): number | undefined {
  const [bookId, id] = lastingId.split("-");
  const era = eras.find((each) => each.bookId === bookId);
  if (era === undefined) return undefined;
  const serial = era.jump + Number(id);
  return eraOf(eras, serial) === era ? serial : undefined;
}

function erasOf({ bookNames }: BookState): Era[] {
  return Array.from(bookNames.entries(), ([, { bookId, payments, restore }]) => ({
    bookId,
    payments,
    jump: Math.floor(((restore?.lacksUntil ?? 0) * SERIALS_PER_SECOND) / 1_000),
  }));
}

function eraOf(eras: readonly Era[], serial: number): Era | undefined {
  return eras.findLast(({ jump, payments }) => jump + payments < serial);
}
