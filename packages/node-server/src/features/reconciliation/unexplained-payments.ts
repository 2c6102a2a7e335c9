// The other direction of a comparison: the payments that the book confirmed within a statement's period, and that no row
// explains. The book remembers no statement, so a payment is only missing if no other statement is likely to have it.
import { setImmediate } from "node:timers/promises";
import type { Book, PaymentView, RestoreView } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import {
  BOOKING_DAYS_MAX,
  type MovementRow,
  paymentOf,
  type Period,
  type Read,
  type StatementFile,
} from "@quorumbook/sources/statement-tables";
import { timeToWire } from "../../contract/times.ts";
import { DAY_MS } from "../profit-by-day/days.ts";
import { bookingDayOf, lossOf } from "./identify-transfers.ts";
import type { Plan } from "./plan-statement.ts";
import { formOf } from "./reference-form.ts";
import { UNEXPLAINED_REASONS, type Unexplained } from "./schemas.ts";

/** A deposit expires after a day, and can be confirmed for 30 days after that. */
const CONFIRMED_WITHIN_MS = 31 * DAY_MS;
const PAYMENTS_READ_MAX = 500_000;
const LISTED_MAX = 200;
/** Fewer references of one form may be made up. */
const PROVIDER_REFERENCES_MIN = 3;

type Reason = Unexplained["reason"];

interface Context {
  readonly period: Period;
  readonly restores: readonly RestoreView[];
  /** The forms of the statement's references, and of those of the payments that it explains. */
  readonly ownForms: ReadonlySet<string>;
  /** How often each form occurs among the book's recent payments. */
  readonly forms: ReadonlyMap<string, number>;
}

/** @returns undefined if the period has too many payments to read */
export async function unexplainedPayments(
  { rows }: StatementFile,
  period: Period,
  plan: Plan,
  read: Read,
): Promise<Unexplained[] | undefined> {
  const explained = await explainedBy(plan, read);
  const references = rows.flatMap(({ reference, transfer }) => [reference, transfer?.id ?? ""]);
  const ownForms = new Set<string>();
  for await (const reference of inSlices([...references, ...explained.values()]))
    if (reference) ownForms.add(formOf(reference));
  const forms = new Map<string, number>();
  const open: PaymentView[] = [];
  const query = { state: "confirmed", limit: 200 } as const;
  let cursor: number | null = await read((book) => firstRequestedAfter(book, period.untilAtMost));
  for (let left = PAYMENTS_READ_MAX; left > 0 && cursor !== null; left -= query.limit) {
    await setImmediate();
    const place: { readonly cursor: number } = { cursor };
    const { items, nextCursor } = await read((book) => book.payments({ ...query, ...place }));
    for (const payment of items) {
      const form = formOf(payment.reference!);
      forms.set(form, (forms.get(form) ?? 0) + 1);
      const isWithin = period.from <= payment.decidedAt! && payment.decidedAt! <= period.untilAtMost;
      if (isWithin && !explained.has(payment.id) && !plan.statement.has(payment.reference))
        open.push(payment);
    }
    cursor = (items.at(-1)?.requestedAt ?? Infinity) < period.from - CONFIRMED_WITHIN_MS ? null : nextCursor;
  }
  if (cursor !== null) return undefined;
  const context = { period, ownForms, forms, restores: await read((book) => book.restores()) };
  const mayBeRow = unnamedRows(plan, period);
  const byReason = new Map<Reason, PaymentView[]>(UNEXPLAINED_REASONS.map((reason) => [reason, []]));
  for await (const payment of inSlices(open.toReversed())) {
    const reason = reasonFor(payment, context);
    if (reason !== undefined && (reason === "otherProvider" || !mayBeRow(payment)))
      byReason.get(reason)!.push(payment);
  }
  return [...byReason].flatMap(([reason, payments]) =>
    payments.length === 0 ? [] : groupOf(reason, payments),
  );
}

/** A row that needs a person explains its payment too, because that person sees both. @returns their references by their ids */
async function explainedBy({ steps, doubtful }: Plan, read: Read): Promise<Map<number, string | null>> {
  const payments = steps.map(({ payment }) => payment);
  for await (const row of inSlices(doubtful)) payments.push(await read((book) => paymentOf(book, row)));
  return new Map(payments.flatMap((payment) => (payment ? [[payment.id, payment.reference] as const] : [])));
}

/** Payments are numbered in the order of their requests. @returns the id that the next payment gets, if there is none */
function firstRequestedAfter(book: Book, at: number): number {
  const [newest] = book.payments({ limit: 1 }).items;
  let [low, high] = [1, (newest?.id ?? 0) + 1];
  // The steps grow from the newest payment, so that a recent statement needs no file of the archive.
  for (let step = 1; low < high; step *= 2) {
    const id = Math.max(high - step, Math.floor((low + high) / 2));
    const [payment] = book.payments({ limit: 1, cursor: id + 1 }).items;
    if ((payment?.requestedAt ?? 0) > at) high = id;
    else low = id + 1;
  }
  return high;
}

/** @returns undefined if its reference shows that it came from the statement of another day */
function reasonFor(payment: PaymentView, { period, restores, ownForms, forms }: Context): Reason | undefined {
  const { reference, lastingId, claim, steps, requestedAt, decidedAt } = payment;
  const bookedOn = bookingDayOf(reference!);
  if (bookedOn !== undefined) {
    if (bookedOn >= dayIn(period, period.from)) return "otherProvider";
    // A person can type such a reference too, and an old date in it must not hide the payment from every statement.
    return bookedOn < dayIn(period, requestedAt) - BOOKING_DAYS_MAX ? "bookedEarlier" : undefined;
  }
  const form = formOf(reference!);
  const isOfProvider = claim?.by === "cashier" || forms.get(form)! >= PROVIDER_REFERENCES_MIN;
  if (isOfProvider && !ownForms.has(form)) return "otherProvider";
  // Money moves after its request, but a payment that was entered or lost is recorded after the money has moved.
  const earliest =
    lossOf(lastingId, payment, restores)?.lacksFrom ??
    (steps.length > 1 ? requestedAt : requestedAt - BOOKING_DAYS_MAX * DAY_MS);
  // Many banks end a day at 23:59:59.
  const isDue = dayIn(period, decidedAt!) + BOOKING_DAYS_MAX < dayIn(period, period.until + 1_000);
  if (earliest < (period.statedFrom ?? period.from)) return "bookedEarlier";
  return isDue ? "missing" : "bookedLater";
}

/** A row that names no payment is listed for a person already. It may be one payment of its amount, direction and time. */
function unnamedRows({ steps }: Plan, period: Period): (payment: PaymentView) => boolean {
  const keyOf = ({ kind, amount }: Pick<MovementRow, "kind" | "amount">): number =>
    kind === "deposit" ? amount : -amount;
  const unnamed = steps.filter(({ payment, conflict }) => payment === undefined && conflict !== undefined);
  const byAmount = Map.groupBy(
    unnamed.map(({ row }) => row).filter(({ kind, status }) => kind !== undefined && status === "done"),
    keyOf,
  );
  return (payment) => {
    const [first, last] = [dayIn(period, payment.requestedAt), dayIn(period, payment.decidedAt!)];
    const rows = byAmount.get(keyOf(payment)) ?? [];
    const at = rows.findIndex(({ transfer }) => {
      const day = transfer?.day ?? first;
      return first <= day && day <= last + BOOKING_DAYS_MAX;
    });
    return at >= 0 && rows.splice(at, 1).length > 0;
  };
}

function dayIn({ zone }: Period, at: number): number {
  return Math.floor((at + zone(at)) / DAY_MS);
}

/** Deposits come first, because one that never arrived costs the house its amount. */
function groupOf(reason: Reason, payments: readonly PaymentView[]): Unexplained {
  const isDeposit = ({ kind }: PaymentView): number => Number(kind === "deposit");
  return {
    reason,
    count: payments.length,
    payments: payments
      .toSorted((one, other) => isDeposit(other) - isDeposit(one) || other.amount - one.amount)
      .slice(0, LISTED_MAX)
      .map(({ id, userId, kind, amount, reference, decidedAt }) => ({
        paymentId: id,
        userId,
        kind,
        amount,
        reference: reference!,
        confirmedAt: timeToWire(decidedAt!),
      })),
  };
}
