// Picks a statement's columns, and puts its rows into the usual words. Titles say which columns could hold what, and the
// payments that the book knows decide among them.
import type { Book, UserId } from "@quorumbook/betting-core";
import { paymentOf } from "./book-payments.ts";
import { type Header, PARTS } from "./header.ts";
import type { Cells } from "./known-exports.ts";
import { namesPayment, type Naming, namingOf } from "./naming.ts";
import type { Line } from "./read-row.ts";
import { isDate, LASTING_ID, type Part } from "./words.ts";

type Row = readonly string[];

/** The columns that are read. Only the customer may stand in several. */
export type Chosen = Readonly<Record<Part, readonly number[]>>;

export function chooseColumns(book: Book, header: Header, sample: readonly Row[]): Chosen {
  const { places, said } = header;
  const count = (fits: (row: Row) => boolean): number => sample.filter(fits).length;
  // Some providers call the lasting id `reference`, and banks call the text of a transfer so.
  const scores = places.reference.map(
    (at) =>
      count((row) => book.findPayment({ reference: cellOf(row, at) }) !== undefined) -
      count((row) => namesPayment(book, cellOf(row, at))),
  );
  const reference = places.reference[scores.indexOf(Math.max(...scores))];
  // A provider has ids of its own for customers, and they may look like the book's.
  const isOurs = (at: number): boolean => {
    const owners = sample.map((row) => [
      userIn(cellOf(row, at)),
      paymentOf(book, { reference: cellOf(row, reference), lastingId: namingOf(book, header, row).lastingId })
        ?.userId,
    ]);
    const known = owners.filter(([named, owner]) => named !== "" && owner !== undefined);
    return 2 * known.filter(([named, owner]) => named === owner).length >= known.length;
  };
  const ours = places.customer.filter(isOurs);
  // In German, "Valuta" is a date.
  const currency = places.currency.filter(
    (at) => said.has("currency") || count((row) => isDate(cellOf(row, at))) === 0,
  );
  return {
    ...(Object.fromEntries(PARTS.map((part) => [part, places[part].slice(0, 1)])) as Record<Part, number[]>),
    reference: reference === undefined ? [] : [reference],
    currency: currency.slice(0, 1),
    customer: ours,
  };
}

/** @returns undefined if the export is known, and the row is about the house's own money */
export function lineOf(book: Book, header: Header, chosen: Chosen, row: Row): Line | undefined {
  const { keys, known, said } = header;
  const plain = Object.fromEntries(
    PARTS.map((part) => [part, chosen[part].map((at) => cellOf(row, at)).find(Boolean) ?? ""]),
  ) as Cells;
  const found = namingOf(book, header, row);
  const isDecided =
    found.typed === "several" && book.findPayment({ reference: plain.reference }) !== undefined;
  const naming: Naming = isDecided ? { lastingId: undefined } : found;
  const { lastingId } = naming;
  const userId =
    naming.userId ??
    [userIn(plain.customer), ...usersNextToLastingId(row)].find((one) => book.hasAccount(one as UserId));
  const changes = known?.translate(plain, {
    cell: (title) => cellOf(row, keys.indexOf(title)),
    isBooked: (reference) => book.findPayment({ reference }) !== undefined,
    isCustomers: (lastingId ?? userId ?? book.findPayment({ reference: plain.reference })) !== undefined,
  });
  if (changes === "own") return undefined;
  // A person who names the amount or its currency means that very column.
  const kept = (["amount", "currency"] as const).some((part) => said.has(part)) && {
    amount: plain.amount,
    currency: plain.currency,
  };
  const cells = { ...plain, ...changes, ...kept };
  // A customer's id next to a lasting id is a check, because both must fit one payment.
  const typed = naming.typed === "unchecked" && userId !== undefined ? undefined : naming.typed;
  const sentIn = known?.sentIn === undefined ? "" : cellOf(row, keys.indexOf(known.sentIn));
  return {
    cells,
    isConverted: sentIn !== "" && sentIn.toUpperCase() !== cells.currency.toUpperCase(),
    hasTextAsReference: namesPayment(book, cells.reference),
    lastingId,
    userId,
    typed,
    payment: paymentOf(book, { reference: cells.reference, lastingId }),
  };
}

/** Spreadsheets keep a number as text by an apostrophe before it, or by a formula. */
export function cellOf(row: Row, at: number | undefined): string {
  return (row[at ?? -1] ?? "").replace(/^'|^="(.*)"$/, "$1");
}

function userIn(cell: string): string {
  return cell.replace(LASTING_ID, "").trim().replace(/^id:/, "");
}

/** A bank's transfer has one field of text. The customer stands there alone with the lasting id, or amid words as `id:17`. */
function usersNextToLastingId(row: Row): string[] {
  return row
    .filter((cell) => LASTING_ID.test(cell))
    .map((cell) => /\bid:([\w-]+)/.exec(cell)?.[1] ?? userIn(cell));
}
