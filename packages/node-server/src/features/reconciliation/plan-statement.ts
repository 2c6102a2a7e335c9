// Decides what to do about each row of a statement, before anything is entered. A preview shows this plan, and a run carries
// it out. Only what is beyond doubt gets a command, and a doubt about one row holds back all rows of its payment.
import type { Book, PaymentView } from "@quorumbook/betting-core";
import { inSlices } from "@quorumbook/server-kit";
import {
  type DoubtfulRow,
  type MovementRow,
  paymentOf,
  type Read,
  type StatementFile,
  waitingWithdrawals,
} from "@quorumbook/sources/statement-tables";
import { entering, nextStep, type Statement, type Step } from "./movement.ts";
import { lastPaymentBefore } from "./restore-answer.ts";
import { chargebackDoubt, isArrival, TAKEN_BACK, takenBackAlready } from "./taken-back.ts";

/** Of two rows with one reference, the later status counts. */
const LATER = { pending: 0, done: 1, failed: 2 } as const;

/** Of a transfer in another currency, a little more or less arrives than was asked for. */
const CONVERSION_LEEWAY = 0.05;

const NO_DIRECTION = "Nothing says whether this money came or went.";
const OTHER_REFERENCES =
  "The statement has other references than the book, so the cashier could enter it again. Name the column with the cashier's references, or leave it to the cashier's webhook.";

export type Planned = Step & { readonly row: MovementRow };

export interface Plan {
  /** In the order in which they are entered: money arrives before it is taken back. */
  readonly steps: readonly Planned[];
  readonly doubtful: readonly DoubtfulRow[];
  readonly statement: Statement;
  /** Why the statement may not cover the time that the book lacks. */
  readonly gap: string | undefined;
}

interface Context extends Pick<Plan, "statement" | "gap"> {
  readonly isForeign: boolean;
  /** The book has all that was refunded or disputed of these rows. */
  readonly settled: ReadonlySet<MovementRow>;
  readonly byReference: ReadonlyMap<string, readonly MovementRow[]>;
  readonly byOriginal: ReadonlyMap<string, readonly MovementRow[]>;
  readonly byLastingId: ReadonlyMap<string | undefined, readonly MovementRow[]>;
}

/** @param confirmations the references with which waiting requests would confirm deposits, by their ids */
export async function planStatement(
  file: StatementFile,
  bookNow: () => Book,
  read: Read,
  confirmations: ReadonlyMap<unknown, string> = new Map(),
): Promise<Plan> {
  const doubtful = file.rows.filter((row) => "doubt" in row);
  const rows = latestOf(
    await completed(
      file.rows.filter((row): row is MovementRow => !("doubt" in row)),
      read,
    ),
  );
  const statement = statementOf(bookNow, file.rows, confirmations);
  const context = {
    statement,
    gap: await read((book) => gapOf(book, file)),
    isForeign: await read((book) => hasOtherReferences(book, rows)),
    settled: await takenBackAlready(rows, read),
    byReference: Map.groupBy(rows, ({ reference }) => reference),
    byOriginal: Map.groupBy(
      rows.filter(({ original }) => original !== ""),
      ({ original }) => original,
    ),
    byLastingId: Map.groupBy(
      rows.filter((row) => !waitsAlone(row)),
      ({ lastingId }) => lastingId,
    ),
  };
  const steps: Planned[] = [];
  for await (const row of inSlices(rows))
    steps.push({ row, ...(await read((book) => stepOf(book, row, context))) });
  const inDoubt = new Map<string, number>();
  for (const row of [
    ...doubtful,
    ...steps.flatMap(({ row, conflict }) => (conflict === undefined || waitsAlone(row) ? [] : [row])),
  ])
    for (const name of namesOf(row)) inDoubt.set(name, row.row);
  const heldBack = (step: Planned): Planned => {
    const { command, ...rest } = step;
    if (command === undefined) return step;
    if (file.doubt !== undefined) return { ...rest, conflict: "It waits until the file is understood." };
    const other = namesOf(step.row)
      .map((name) => inDoubt.get(name))
      .find(Boolean);
    return other === undefined
      ? step
      : { ...rest, conflict: `Row ${other} is about the same payment, and needs a person first.` };
  };
  return { steps: inTurn(steps.map(heldBack)), doubtful, statement, gap: context.gap };
}

/** Each row was judged by the present book. But once a row has confirmed a deposit, a later one is a further transfer. */
function inTurn(steps: readonly Planned[]): Planned[] {
  const confirmed = new Set<number>();
  return steps.map((step) => {
    const { command, payment, row } = step;
    if (command?.type !== "confirmPayment" || payment?.kind !== "deposit") return step;
    const isFurther = confirmed.has(payment.id);
    confirmed.add(payment.id);
    return isFurther ? { ...step, command: entering("deposit", payment.userId, row) } : step;
  });
}

function waitsAlone({ held, kind }: MovementRow): boolean {
  return held !== undefined && kind !== "withdrawal";
}

/** Only a row that corrects another shares its original. PayPal has a billing agreement there in all other rows. */
function namesOf(row: MovementRow | DoubtfulRow): string[] {
  const original = "doubt" in row || row.kind !== "deposit" ? row.original : "";
  return [row.reference, row.lastingId ?? "", original].filter(Boolean);
}

/** A row gets the lasting id and the customer that it lacks from another row of its payment, or from the book. */
async function completed(rows: readonly MovementRow[], read: Read): Promise<MovementRow[]> {
  const named = new Map(rows.filter((row) => row.lastingId ?? row.userId).map((row) => [row.reference, row]));
  const owners = new Map(
    rows.filter((row) => row.lastingId && row.userId).map((row) => [row.lastingId, row.userId]),
  );
  const all: MovementRow[] = [];
  for await (const row of inSlices(rows)) {
    const reference = (row.kind === "chargeback" && row.original) || row.reference;
    const other =
      named.get(reference) ??
      (reference === row.reference ? undefined : await read((book) => book.findPayment({ reference })));
    const lastingId = row.lastingId ?? other?.lastingId;
    const booked =
      row.kind === "chargeback" ? await read((book) => paymentOf(book, { ...row, lastingId })) : undefined;
    const userId = row.userId ?? other?.userId ?? owners.get(lastingId) ?? booked?.userId;
    // Some withdrawals are paid as a refund to the customer's card.
    const kind = row.isRefund && booked?.kind === "withdrawal" ? booked.kind : row.kind;
    all.push({ ...row, lastingId, userId, kind });
  }
  return all;
}

/** Rows that differ in their status are the steps of one movement. Equal ones may be two transfers, so they all stay. */
function latestOf(rows: readonly MovementRow[]): MovementRow[] {
  const kept = [...Map.groupBy(rows, movementKeyOf).values()].flatMap((alike) => {
    const areSteps = new Set(alike.map(({ status }) => status)).size === alike.length;
    return areSteps
      ? alike.toSorted((one, other) => LATER[one.status] - LATER[other.status]).slice(-1)
      : alike;
  });
  const isLast = (row: MovementRow): number => Number(row.kind === "chargeback");
  return kept.toSorted((one, other) => isLast(one) - isLast(other));
}

function movementKeyOf(movement: MovementRow): string {
  const { kind, amount, takenBack, lastingId, userId, reference, hasTextAsReference, row } = movement;
  // A reference that the customer has typed may stand on two transfers.
  return [kind, amount, takenBack, lastingId, userId, reference, hasTextAsReference && row].join(" ");
}

function statementOf(
  book: () => Book,
  rows: StatementFile["rows"],
  confirmations: ReadonlyMap<unknown, string>,
): Statement {
  const references = new Set<string | null>(rows.map(({ reference }) => reference));
  const claimed = new Map(waitingWithdrawals(book()).map(({ id, claim }) => [claim?.reference, id]));
  return {
    has: (reference) => references.has(reference),
    isPromised(paymentId, reference) {
      const other = confirmations.get(paymentId) ?? reference;
      // Only a file that has both rows shows that they are two transfers.
      return other !== reference && references.has(other);
    },
    claimed: (reference) => book().payment(claimed.get(reference) ?? 0),
  };
}

/** A statement that has the book's last payment begins early enough, is of this book, and is not an old one. */
function gapOf(book: Book, { rows, kinds }: StatementFile): string | undefined {
  const last = lastPaymentBefore(book);
  if (last === undefined) return undefined;
  const isLast = ({ reference, lastingId }: StatementFile["rows"][number]): boolean =>
    reference === last.reference ||
    (lastingId !== undefined &&
      lastingId === last.lastingId &&
      // A customer can use a pay reference again, so a bank's row may be a later payment.
      (kinds === undefined || book.findPayment({ reference }) === undefined));
  if (rows.some(isLast)) return undefined;
  const day = new Date(last.requestedAt).toISOString().slice(0, 10);
  return `The statement lacks payment ${last.id} (${last.reference}), the last one that the book has from before the restore. Export it from ${day} until now.`;
}

/** Providers have several ids for one movement. The payments that the book has show whether the statement uses the cashier's. */
function hasOtherReferences(book: Book, rows: readonly MovementRow[]): boolean {
  // A withdrawal may have its reference from an earlier run with this statement.
  if (rows.some(({ reference }) => book.findPayment({ reference })?.kind === "deposit")) return false;
  return rows.some(({ lastingId, reference }) => {
    const payment = lastingId === undefined ? undefined : book.findPayment({ lastingId });
    return payment?.state === "confirmed" && payment.reference !== reference;
  });
}

function stepOf(book: Book, row: MovementRow, context: Context): Step {
  const { command, ...step } = nextStep(book, row, context.statement);
  const isCredited = step.payment?.kind === "deposit" && step.payment.state === "confirmed";
  if (row.status === "failed" && row.hasTextAsReference && isCredited)
    return { ...step, conflict: "It has failed, but the book has credited it." };
  const slip = slipDoubt(row, step.payment, context);
  // The payment is left out, so that nobody takes its customer for the payer.
  if (slip !== undefined) return { conflict: slip };
  if (row.held !== undefined) return { ...step, conflict: row.held };
  if (row.takenBack > 0 && step.conflict === undefined && !context.settled.has(row))
    return { ...step, conflict: TAKEN_BACK };
  if (command === undefined) {
    // One payment in the book does not account for two transfers.
    const equal = context.byReference
      .get(row.reference)
      ?.slice(0, ROWS_OF_PAYMENT_MAX)
      .find((other) => other.row < row.row && other.status === "done" && other.kind === row.kind);
    if (equal !== undefined && row.status === "done")
      return { conflict: `Row ${equal.row} has the same reference.`, ...step };
    const isLacking = row.status === "pending" && step.payment === undefined && step.conflict === undefined;
    return isLacking
      ? { conflict: "It is pending, and the book lacks it. Compare again once the provider has decided it." }
      : step;
  }
  const others = (row.lastingId === undefined ? [] : (context.byLastingId.get(row.lastingId) ?? [])).slice(
    0,
    ROWS_OF_PAYMENT_MAX + 1,
  );
  const kind = row.kind ?? step.payment?.kind;
  // A failed attempt does not end a deposit that another attempt has paid.
  if (kind === "deposit" && row.status === "failed" && others.some(isArrival)) return step;
  const isNew = command.type === "recoverPayment" || command.type === "enterPayment";
  const conflict =
    // The book may have all of these rows under other references.
    (isNew &&
      context.gap !== undefined &&
      row.lastingId === undefined &&
      "It has no lasting id, and the statement does not join up with the book.") ||
    // A deposit can be paid or charged back twice, so only its reference tells a repeat from new money.
    // But a pay reference comes by bank, where a customer who uses an old one again must not hold up all others.
    (context.isForeign &&
      row.typed !== "checked" &&
      row.status === "done" &&
      kind !== "withdrawal" &&
      OTHER_REFERENCES) ||
    rivalDoubt(row, others, context) ||
    (row.kind === undefined && directionDoubt(row, step.payment)) ||
    (row.kind === "chargeback" &&
      chargebackDoubt(book, row, relatedTo(row, others, context), context.statement));
  return conflict ? { ...step, conflict } : { ...step, command };
}

/** A lasting id that was cut or mistyped is that of another payment. So a typed one must fit a deposit that is still unpaid. */
function slipDoubt(
  row: MovementRow,
  payment: PaymentView | undefined,
  { byLastingId }: Context,
): string | undefined {
  if (row.typed !== "unchecked" || (row.kind ?? "deposit") !== "deposit" || payment?.kind !== "deposit")
    return undefined;
  if (payment.reference === row.reference) return undefined;
  const fits = ({ amount, isConverted }: MovementRow): boolean =>
    Math.abs(payment.amount - amount) <= (isConverted ? CONVERSION_LEEWAY * payment.amount : 0);
  const rival = byLastingId
    .get(row.lastingId)
    ?.slice(0, ROWS_OF_PAYMENT_MAX)
    .find((other) => other.reference !== row.reference && isArrival(other) && fits(other));
  const misfit =
    (payment.state === "confirmed" && `is paid already, by ${payment.reference}`) ||
    (!fits(row) && "has another amount") ||
    (rival !== undefined && isArrival(row) && `row ${rival.row} pays too`);
  if (!misfit) return undefined;
  const doubt = `Its text names deposit ${payment.id}, which ${misfit}. That text may be cut or mistyped, so find out who has paid.`;
  return row.kind === undefined ? `${doubt} ${NO_DIRECTION}` : doubt;
}

/** No real payment has more rows. The bound keeps the comparison of a payment's rows with each other short. */
const ROWS_OF_PAYMENT_MAX = 50;

/** A chargeback itself, its deposit, and what else takes from that. */
function relatedTo(row: MovementRow, others: readonly MovementRow[], context: Context): MovementRow[] {
  const byOriginal = [context.byReference, context.byOriginal].flatMap(
    (rows) => rows.get(row.original)?.slice(0, ROWS_OF_PAYMENT_MAX) ?? [],
  );
  return [...new Set([row, ...byOriginal, ...others])];
}

/** Each of two rows may fit the book, although they cannot both be entered. */
function rivalDoubt(
  row: MovementRow,
  others: readonly MovementRow[],
  { byReference }: Context,
): string | undefined {
  if (others.length > ROWS_OF_PAYMENT_MAX)
    return `More than ${ROWS_OF_PAYMENT_MAX} rows have its lasting id.`;
  const namesake = byReference.get(row.reference)?.find((other) => other !== row);
  if (namesake !== undefined) return `Row ${namesake.row} has the same reference.`;
  if (row.kind === "chargeback") return undefined;
  // Only a deposit can be paid several times.
  const rival = others.find(
    (other) =>
      other !== row && other.kind !== "chargeback" && (row.kind !== "deposit" || other.kind !== "deposit"),
  );
  return rival && `Row ${rival.row} is about the same payment. It may have been sent back, or paid twice.`;
}

/** A row that does not say which way its money went can only be the very payment that waits. */
function directionDoubt({ amount }: MovementRow, payment: PaymentView | undefined): string | undefined {
  const isAwaited =
    payment?.kind === "withdrawal" || (payment?.state !== "confirmed" && payment?.amount === amount);
  return isAwaited ? undefined : NO_DIRECTION;
}
