// Decides which transfers of a statement the book already has. A payer's text is no identity, because banking apps save
// it. So a transfer without the bank's id is booked under a reference that is derived from its row:
//
//   2027-08-14/5000/p1f3a9c0e22b7/b77c01d9e/1
//   the day / the amount / a hash of its payment (p) or text (t) / a hash of the id (i) or stamp (b) / its occurrence
//
// Safety does not rest on that reference: only the first transfer of a deposit is ever credited without a person, and only
// if no other credit could be the same money. The reference spares the person the rows of overlapping statements.
import { hash } from "node:crypto";
import type { Book, PaymentView, RestoreView, UserId } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import {
  BOOKING_DAYS_MAX,
  type MovementRow,
  type Read,
  type StatementFile,
  type Transfer,
} from "@quorumbook/sources/statement-tables";
import { dayReader } from "../club/weeks.ts";
import { derivedSubjectOf } from "../payments/derived-subject.ts";
import { DAY_MS } from "../profit-by-day/days.ts";

const DERIVED = /^([\w-]+\/-?\d+\/([pt][\da-f]{12}))\/([ib])[\da-f]{8}\/\d+$/;
/** A deposit can be confirmed at most this long after its request. */
const OPEN_MS_MAX = 90 * DAY_MS;
const EARLIER_MAX = 10;
const USED_BEFORE =
  "Its reference was used before. It is a further transfer, unless an earlier credit is the same one.";
const OVERLAP_ADVICE =
  "If an earlier statement credited that payment, export five days of overlap, so that one file has both transfers.";

interface Item {
  readonly row: MovementRow;
  readonly transfer: Transfer;
  readonly derived: string;
  /** The payment that its text names. */
  readonly named: PaymentView | undefined;
  /** Whose deposit it names, and the earliest time of its request. Both are also known if a restore has lost it. */
  readonly userId: UserId | undefined;
  readonly requestedAt: number;
  booked?: PaymentView;
}

interface Context {
  readonly isBank: boolean;
  readonly isAfterRestore: boolean;
  readonly dayOf: (at: number) => number;
  /** The references in the file, and the ids of the payments that its transfers account for. */
  readonly taken: Set<string | number | null>;
  /** The payments and texts under which the file has a transfer that is credited, or came earlier. */
  readonly used: Set<string>;
  readonly restores: readonly RestoreView[];
}

export async function identifyTransfers(file: StatementFile, read: Read): Promise<StatementFile> {
  const context: Context = await read((book) => ({
    isBank: file.kinds !== undefined,
    isAfterRestore: book.restores().at(-1)?.comparedAt === null,
    dayOf: dayReader(book.rules().timeZone),
    taken: new Set(file.rows.flatMap((row) => (row.transfer && !isNamedOnly(row) ? [] : row.reference))),
    used: new Set(),
    restores: book.restores(),
  }));
  const items = await itemsOf(file, context, read);
  const decided = new Map<StatementFile["rows"][number], MovementRow>();
  for await (const item of inSlices(items))
    await read((book) => take(item, byReference(book, item, context), context));
  for await (const [userId, own] of inSlices(Map.groupBy(items, ({ userId }) => userId))) {
    const open = own.filter(({ booked }) => booked === undefined);
    const since = open.reduce((first, { requestedAt }) => Math.min(first, requestedAt), Infinity);
    const all = userId === undefined || open.length === 0 ? [] : await depositsOf(userId, since, read);
    const credits = all.filter(
      ({ reference, id }) => !context.taken.has(reference) && !context.taken.has(id),
    );
    for await (const item of inSlices(open)) take(item, byCount(item, credits, context), context);
    for await (const item of inSlices(own))
      decided.set(item.row, await read((book) => decide(book, item, credits, context)));
  }
  return { ...file, rows: file.rows.map((row) => decided.get(row) ?? row) };
}

/** Oldest first. The strict reading keeps its own rules for money that goes out. */
async function itemsOf({ rows }: StatementFile, { isBank, restores }: Context, read: Read): Promise<Item[]> {
  const counts = new Map<string, number>();
  const items: Item[] = [];
  for await (const row of inSlices(rows)) {
    const { lastingId, reference } = row;
    // The extract that a second admin approves has derived references, and is checked again.
    const transfer = isDerived(reference)
      ? { day: undefined, isDayWhole: false, id: reference, stamp: "", text: "" }
      : row.transfer;
    if ("doubt" in row || transfer === undefined || row.status !== "done") continue;
    const named = lastingId === undefined ? undefined : await read((book) => book.findPayment({ lastingId }));
    const isIncoming = (row.kind ?? named?.kind ?? "deposit") === "deposit";
    if (!isBank && (!isIncoming || (named?.kind ?? "deposit") !== "deposit")) continue;
    const { day, id, stamp, text } = transfer;
    const stem = [
      day === undefined ? "undated" : new Date(day * DAY_MS).toISOString().slice(0, 10),
      isIncoming ? row.amount : -row.amount,
      lastingId === undefined ? `t${digest(text, 12)}` : derivedSubjectOf(lastingId),
      id === "" ? `b${digest(stamp, 8)}` : `i${digest(id, 8)}`,
    ].join("/");
    counts.set(stem, (counts.get(stem) ?? 0) + 1);
    const loss = lossOf(lastingId, named, restores);
    items.push({
      row,
      transfer,
      named,
      userId: named?.userId ?? (loss && (row.userId as UserId | undefined)),
      requestedAt: loss?.lacksFrom ?? named?.requestedAt ?? Infinity,
      derived: isDerived(reference) ? reference : `${stem}/${counts.get(stem)}`,
    });
  }
  return items.sort((one, other) => (one.transfer.day ?? 0) - (other.transfer.day ?? 0));
}

/** The restore that lost the payment with this lasting id, whether or not it has been entered again since. */
export function lossOf(
  lastingId: string | undefined,
  payment: PaymentView | undefined,
  restores: Context["restores"],
): RestoreView | undefined {
  if (lastingId === undefined) return undefined;
  const next = restores[restores.findIndex(({ bookId }) => lastingId.startsWith(bookId)) + 1];
  return next !== undefined && next.index < (payment?.steps[0]?.index ?? Infinity) ? next : undefined;
}

/** The day on which the bank booked a transfer, if the book has it under a derived reference. */
export function bookingDayOf(reference: string): number | undefined {
  const day = DERIVED.test(reference) ? Date.parse(reference.slice(0, 10)) / DAY_MS : NaN;
  return Number.isNaN(day) ? undefined : day;
}

export function isDerived(reference: string): boolean {
  return DERIVED.test(reference);
}

/** An extract names a further transfer in this way: see statement-extract.ts. */
function isNamedOnly(row: StatementFile["rows"][number]): boolean {
  return !("doubt" in row) && row.status === "pending" && isDerived(row.reference);
}

function digest(text: string, length: number): string {
  return hash("sha256", text).slice(0, length);
}

function partsOf(reference: string | null) {
  const [, group, subject, mark] = DERIVED.exec(reference ?? "") ?? [];
  return { group, subject, hasId: mark === "i" };
}

/** One payment accounts for one row. */
function take(item: Item, payment: PaymentView | undefined, { taken, used }: Context): void {
  if (payment === undefined || taken.has(payment.id)) return;
  item.booked = payment;
  taken.add(payment.id);
  used.add(partsOf(item.derived).subject!);
}

function byReference(
  book: Book,
  { row, transfer, derived, named }: Item,
  { isBank, dayOf }: Context,
): PaymentView | undefined {
  const find = (reference: string) => (reference === "" ? undefined : book.findPayment({ reference }));
  const fits = (payment: PaymentView | undefined): boolean =>
    payment?.state === "confirmed" &&
    payment.amount === row.amount &&
    (payment.kind === "deposit") === (row.kind !== "withdrawal");
  // Earlier releases booked a transfer under its text. That cannot have been a transfer of a later day.
  const underText = find(transfer.text);
  const isInTime = (transfer.day ?? 0) <= dayOf(underText?.decidedAt ?? 0);
  const paidOut = isBank && named?.kind === "withdrawal" ? named : undefined;
  return find(derived) ?? [find(transfer.id), isInTime ? underText : undefined, paidOut].find(fits);
}

/** Another export of the same account has other ids and balances. But on a whole day, equal transfers can be counted. */
function byCount(
  { transfer, derived }: Item,
  credits: readonly PaymentView[],
  { taken }: Context,
): PaymentView | undefined {
  if (!transfer.isDayWhole) return undefined;
  const own = partsOf(derived);
  return credits.find(({ id, reference }) => {
    const { group, hasId } = partsOf(reference);
    return group === own.group && !(hasId && own.hasId) && !taken.has(id);
  });
}

function decide(book: Book, item: Item, credits: readonly PaymentView[], context: Context): MovementRow {
  const { row, transfer, derived, named, booked } = item;
  const { isBank, isAfterRestore, dayOf, taken, used } = context;
  if (booked !== undefined) {
    const isUnder = (reference: string): boolean =>
      reference !== "" && book.findPayment({ reference })?.id === booked.id;
    const isCertain =
      DERIVED.test(booked.reference!) || isUnder(derived)
        ? transfer.id !== "" || transfer.isDayWhole
        : isUnder(transfer.id) && (transfer.day ?? 0) <= dayOf(booked.decidedAt!);
    const { kind } = booked;
    return {
      ...row,
      kind,
      reference: booked.reference!,
      held: undefined,
      isAssumed: kind === "deposit" && !isCertain,
    };
  }
  if (isBank && (row.kind === "withdrawal" || row.userId === undefined))
    return { ...row, reference: derived };

  const subject = partsOf(derived).subject!;
  const isSameSubject = ({ id, reference }: PaymentView): boolean =>
    id === named?.id || partsOf(reference).subject === subject;
  const earlier = credits.filter(
    (credit) =>
      !taken.has(credit.id) &&
      (credit.id === named?.id || (mayBe(credit, item) && !isOfAnother(book, credit, item, context))),
  );
  const underId = isBank || transfer.id === "" ? undefined : book.findPayment({ reference: transfer.id });
  // What two different rows share is a payer's text, although it looks like an id.
  const isIdShared = underId !== undefined && taken.has(underId.id) && derived.endsWith("/1");
  const hasOwnId = !isBank && transfer.id !== "" && !isIdShared;
  const twin = earlier.find((credit) => isBank || !hadOwnTransfer(credit, item, context));
  const isChecked = row.typed === "checked";
  const isUsed =
    !hasOwnId &&
    (isIdShared ||
      book.findPayment({ reference: transfer.text }) !== undefined ||
      (isChecked && (named?.state === "confirmed" || used.has(subject) || credits.some(isSameSubject))));
  const held =
    row.held ??
    (isUsed
      ? USED_BEFORE
      : twin && `Payment ${twin.id} has the same amount, and may be this transfer. ${OVERLAP_ADVICE}`);
  // A refund is never the first row under its reference, whatever the bank calls it.
  used.add(subject);
  const keepsText =
    held === undefined && ((isAfterRestore && !isBank) || !isChecked || transfer.day === undefined);
  const likeliest = earlier.toSorted(
    (one, other) => Number(isSameSubject(other)) - Number(isSameSubject(one)),
  );
  return {
    ...row,
    held,
    // The plan finds a repeated id only among rows of one kind, and the booked row has its payment's.
    ...(underId && { kind: row.kind ?? underId.kind }),
    ...(!hasOwnId && !keepsText && { reference: derived }),
    // Crediting under an id that is booked already would add nothing, so it is not offered.
    ...(isChecked && (underId === undefined || isIdShared) && { earlier: likeliest.slice(0, EARLIER_MAX) }),
  };
}

/**
 * A cashier can confirm the wrong one of two equal deposits, under any reference. So only its age shows that another
 * deposit had its own transfer. The plan judges the deposit that the row names.
 */
function hadOwnTransfer(
  { id, steps, decidedAt }: PaymentView,
  { named, transfer }: Item,
  { dayOf }: Context,
): boolean {
  const isOlder = dayOf(decidedAt!) + BOOKING_DAYS_MAX < (transfer.day ?? 0);
  return steps.length > 1 && (id === named?.id || (transfer.id !== "" && isOlder));
}

/** Nobody can have used a pay reference before its deposit was requested. */
function mayBe({ amount, decidedAt }: PaymentView, { row, requestedAt }: Item): boolean {
  return amount === row.amount && decidedAt! >= requestedAt;
}

/** The credit came under another pay reference: its reference shows that, or it was recovered under its own lasting id. */
function isOfAnother(
  book: Book,
  credit: PaymentView,
  { row: { lastingId }, derived }: Item,
  { restores }: Context,
): boolean {
  if (lossOf(credit.lastingId, credit, restores) !== undefined) return true;
  const { reference } = credit;
  const other = partsOf(reference).subject;
  if (other !== undefined) return other.startsWith("p") && other !== partsOf(derived).subject;
  return book.readPayReferences(reference!).some((each) => each.lastingId !== lastingId);
}

/** The customer's credited deposits, newest first, back to those that were closed before that time. */
async function depositsOf(userId: UserId, since: number, read: Read): Promise<PaymentView[]> {
  const all: PaymentView[] = [];
  for (let place: { cursor?: number } = {}; ;) {
    const { items, nextCursor } = await read((book) => book.payments({ userId, limit: 50, ...place }));
    all.push(...items.filter(({ kind, state }) => kind === "deposit" && state === "confirmed"));
    if (nextCursor === null || items.some(({ requestedAt }) => requestedAt < since - OPEN_MS_MAX)) return all;
    place = { cursor: nextCursor };
  }
}
