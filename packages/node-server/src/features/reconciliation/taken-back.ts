// Refunds and disputes in a statement. Money is taken back only if it was credited, and only once.
import type { Book, PaymentView, UserId } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import { type MovementRow, paymentOf, type Read } from "@quorumbook/sources/statement-tables";
import { type Statement, twinOf } from "./movement.ts";

/** The cashier reports a refund or a dispute under a reference of its own. Under any other, it would be entered twice. */
export const TAKEN_BACK =
  "It was refunded or disputed, and the row lacks the reference of the money that went back. Use an export with a row for each movement, or enter the deposit and its chargeback.";

export function isArrival({ kind, status }: MovementRow): boolean {
  return kind === "deposit" && status === "done";
}

/** @param related all rows of its payment */
export function chargebackDoubt(
  book: Book,
  row: MovementRow,
  related: readonly MovementRow[],
  statement: Statement,
): string | undefined {
  const booked = paymentOf(book, { reference: row.original, lastingId: row.lastingId });
  const deposit =
    (booked?.kind === "deposit" && booked.state === "confirmed" ? booked : undefined) ??
    related.find(isArrival);
  const isNamed = row.isRefund || row.lastingId !== undefined || row.original !== "";
  if (isNamed && deposit === undefined)
    return "It takes back a deposit that neither the book nor the statement has.";
  const all = related.reduce(
    (sum, { kind, status, amount }) => sum + (kind === "chargeback" && status === "done" ? amount : 0),
    0,
  );
  if (all > (deposit?.amount ?? all)) return "The statement takes back more than its deposit.";
  const userId = row.userId as UserId;
  // A person who pays a deposit back enters that as a withdrawal.
  const kinds = row.isRefund ? (["chargeback", "withdrawal"] as const) : (["chargeback"] as const);
  const twin = kinds.map((kind) => twinOf(book, { ...row, userId, kind }, statement)).find(Boolean);
  return twin && `The book may have it as payment ${twin.id}, which has the same amount.`;
}

/**
 * Some exports note in a deposit's own row how much of it went back. The book does not link a chargeback to its deposit, so
 * the sums of each customer are compared, from the first of these deposits on.
 *
 * @returns the rows of the customers whose sums agree
 */
export async function takenBackAlready(rows: readonly MovementRow[], read: Read): Promise<Set<MovementRow>> {
  const booked: { row: MovementRow; deposit: PaymentView }[] = [];
  for await (const row of inSlices(rows.filter(({ takenBack }) => takenBack > 0))) {
    const deposit = await read((book) => book.findPayment({ reference: row.reference }));
    if (deposit !== undefined) booked.push({ row, deposit });
  }
  const settled = new Set<MovementRow>();
  for await (const [userId, own] of inSlices(Map.groupBy(booked, ({ deposit }) => deposit.userId))) {
    const first = Math.min(...own.map(({ deposit }) => deposit.id));
    const { items } = await read((book) => book.payments({ userId, limit: 200 }));
    const chargebacks = items.filter(({ kind, id }) => kind === "chargeback" && id > first);
    const inBook = chargebacks.reduce((sum, { amount }) => sum + amount, 0);
    if (inBook === own.reduce((sum, { row }) => sum + row.takenBack, 0))
      for (const { row } of own) settled.add(row);
  }
  return settled;
}
