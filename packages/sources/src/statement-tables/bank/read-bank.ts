// Reads an ordinary bank's statement by the pay references in its rows. It only ever confirms a deposit of the requested
// amount. Other money that came in goes to a person, and so does money going out that may be a customer's.
// After a restore it also enters lost deposits, and skips no row, because any of them may be a lost payout.
import type { Book, PaymentView } from "@quorumbook/betting-core";
import { columnNames, decodeText, type GridRow, inSlices } from "@quorumbook/server-kit";
import { waitingWithdrawals } from "../book-payments.ts";
import { conventionsOf } from "../conventions.ts";
import { type Answers, type Header, PARTS } from "../header.ts";
import type { Cells } from "../known-exports.ts";
import { cellOf, type Chosen } from "../lines.ts";
import { isNothing } from "../money.ts";
import { placesOfTexts } from "../naming.ts";
import { amountOf, amountText, type Conventions, type Line, readRow } from "../read-row.ts";
import {
  type DoubtfulRow,
  endsAmidRow,
  hasOtherUnits,
  MISREAD,
  type MovementRow,
  type Read,
  type StatementFile,
} from "../read-statement.ts";
import { daysOf, lacksDate, NO_ID, NOT_BOOKED, stampOf, warningIn } from "../transfer.ts";
import { directionOf, isDate, LASTING_ID, statusOf, typeOf } from "../words.ts";
import { bankColumnsOf, bankTableOf, isDecimal } from "./layout.ts";
import { RowKinds } from "./row-kinds.ts";

/** The first title of a table that was made from a CAMT.053 file. Its direction and status need no question. */
export const CAMT_TITLE = "CAMT.053 entry number";
const SAMPLE_ROWS = 200;
/** Money that goes out is compared with this many of the latest payments. */
const RECENT_PAYMENTS = 2_000;

type Named = Omit<Line, "cells"> & { readonly source: GridRow };
type BankLine = Named & Line;

/** @returns undefined if the file has no dated rows, or no pay reference although nobody has said that it is a bank's */
export async function readBank(
  file: string,
  answers: Answers,
  read: Read,
  isAfterRestore: boolean,
): Promise<StatementFile | undefined> {
  const text = decodeText(file);
  const table = await bankTableOf(text, answers);
  if (table === undefined || table.header.known !== undefined) return undefined;
  const { header, body, above, separator } = table;
  const isCamt = header.titles[0] === CAMT_TITLE;
  const named: Named[] = [];
  for await (const source of inSlices(body)) named.push(await read((book) => namedBy(book, source)));
  const referring = named.filter(({ typed }) => typed === "checked");
  if (referring.length === 0 && !isCamt && answers.incoming === undefined) return undefined;

  const { currency } = await read((book) => book.rules());
  const { units = "major", incoming = [] } = answers;
  const sample = [...new Set([...referring.slice(0, SAMPLE_ROWS), ...named.slice(0, SAMPLE_ROWS)])].map(
    ({ source: { cells }, payment }) => ({ cells, requested: payment?.amount }),
  );
  const texts = await read((book) =>
    placesOfTexts(
      book,
      sample.map(({ cells }) => cells),
    ),
  );
  const chosen = bankColumnsOf(header, sample, texts, units === "minor" ? 0 : currency.exponent);
  const about = {
    format: isCamt ? "CAMT.053" : "a bank's statement",
    columns: columnsOf(header, chosen, sample[0]?.cells ?? []),
    table: { titles: header.titles, above, body },
  };
  if (chosen.amount.length + chosen.credit.length === 0)
    return { ...about, rows: [], skipped: 0, kinds: [], doubt: "Say which column holds the amount." };

  const lines: BankLine[] = [];
  for await (const line of inSlices(named))
    lines.push({ ...line, cells: partsOf(line.source.cells, chosen) });
  const payers = new Map(
    referring.slice(0, SAMPLE_ROWS).map((line) => [line.userId, withoutReference(line)]),
  );
  const conventions = conventionsOf({ header, chosen, above, lines }, currency, units);
  const showsDirection = conventions.hasDirection || conventions.isSigned({}) || chosen.amount.length > 1;
  const kinds = new RowKinds(header, chosen, texts, showsDirection ? [...payers.values()] : [], incoming);
  const showsUnits =
    answers.units !== undefined ||
    currency.exponent === 0 ||
    lines.some(({ cells }) => isDecimal(amountText(cells)));
  const reader: Reader = {
    isAfterRestore,
    entersLost: isAfterRestore && showsDirection && showsUnits,
    header,
    // The kinds of row decide what the strict reading takes from types, statuses and signs.
    conventions: {
      ...conventions,
      hasStatus: false,
      hasDirection: false,
      isSigned: () => true,
    },
    kinds: isCamt ? undefined : kinds,
    dayOf: daysOf(body, await read((book) => book.at)),
    isUndated: lacksDate(body, header.keys),
    cut: endsAmidRow(text, separator, header, lines) ? body.at(-1) : undefined,
  };
  const all: (MovementRow | DoubtfulRow)[] = [];
  let misread = 0;
  for await (const line of inSlices(lines)) {
    const row = bankRowOf(line, reader);
    if (row === undefined) continue;
    all.push(row);
    if ("amount" in row && hasOtherUnits(row.amount, line.payment?.amount ?? 0, currency.exponent)) misread++;
  }
  const rows = isAfterRestore ? all : withoutOwnSpending(all, await recentAmounts(read));
  const comparable = referring.filter(({ payment }) => payment !== undefined);
  return {
    ...about,
    rows: isAfterRestore ? [...movementsAbove(above, chosen, conventions), ...rows] : rows,
    skipped: body.length - rows.length,
    kinds: kinds.all,
    doubt: 2 * misread > comparable.length ? MISREAD : undefined,
  };
}

/** Some banks list pending transfers first. Without a date, these stand above the row at which the table begins. */
function movementsAbove(above: readonly GridRow[], chosen: Chosen, { decimals }: Conventions): DoubtfulRow[] {
  return above
    .filter(({ cells }) => (amountOf(partsOf(cells, chosen), decimals) ?? 0) !== 0)
    .map(({ number }) => ({
      row: number,
      reference: "",
      original: "",
      doubt: "It stands above the table, but has an amount. It may be a pending payout.",
    }));
}

/** The cells are joined, because some banks break a text into several columns. */
function namedBy(book: Book, source: GridRow): Named {
  const [first, second] = book.readPayReferences(source.cells.join(" "));
  if (first === undefined || second !== undefined)
    return {
      source,
      lastingId: undefined,
      userId: undefined,
      payment: undefined,
      typed: second && "several",
    };
  return { source, ...first, typed: "checked", payment: book.findPayment({ lastingId: first.lastingId }) };
}

/** What a row says besides its pay reference, however that was typed. */
function withoutReference({ source: { cells }, payment }: Named): string[] {
  const spaced = (payment?.payReference ?? "").split("").join("\\W*");
  const typed = new RegExp(spaced.replaceAll("0", "[0O]").replaceAll("1", "[1IL]"), "gi");
  return cells.map((cell) => cell.replaceAll(typed, "").trim());
}

function partsOf(cells: readonly string[], chosen: Chosen): Cells {
  const firstFilled = (places: readonly number[]) =>
    places.map((at) => cellOf(cells, at)).find((cell) => !isNothing(cell));
  return Object.fromEntries(PARTS.map((part) => [part, firstFilled(chosen[part]) ?? ""])) as Cells;
}

function columnsOf({ titles }: Header, chosen: Chosen, cells: readonly string[]): StatementFile["columns"] {
  return columnNames(titles).map((name, at) => ({
    name: name.slice(0, 100),
    example: cellOf(cells, at).slice(0, 100),
    meaning: PARTS.find((part) => chosen[part].includes(at)) ?? "ignore",
  }));
}

interface Reader {
  readonly isAfterRestore: boolean;
  /** A lost payment has no request to compare a row with, so the file itself must show the direction and the units. */
  readonly entersLost: boolean;
  readonly header: Header;
  readonly conventions: Conventions;
  readonly kinds: RowKinds | undefined;
  readonly dayOf: ReturnType<typeof daysOf>;
  readonly isUndated: ReturnType<typeof lacksDate>;
  /** The file ends in the middle of this row. */
  readonly cut: GridRow | undefined;
}

function bankRowOf(
  line: BankLine,
  { isAfterRestore, entersLost, header, conventions, kinds, dayOf, isUndated, cut }: Reader,
): MovementRow | DoubtfulRow | undefined {
  const { source, cells, lastingId, userId, typed, payment } = line;
  const text = source.cells
    .filter((cell) => /\p{L}/u.test(cell) && !isDate(cell) && !isDecimal(cell))
    .join(" ");
  const transfer = {
    ...dayOf(source),
    id: cells.reference.replace(NO_ID, ""),
    stamp: stampOf(source, header.keys),
    text,
  };
  const row = {
    row: source.number,
    reference: cells.reference,
    original: "",
    lastingId,
    userId,
    typed,
    transfer,
  };
  const quoted = `It reads "${text.slice(0, 200)}".`;
  if (source === cut || source.cells.slice(header.titles.length).some(Boolean))
    return { ...row, doubt: "It has more or fewer cells than the header. Export the file again." };
  const reading = readRow(
    { ...line, typed: undefined, payment: undefined, cells: { ...cells, reference: "-", type: "" } },
    conventions,
  );
  if (reading === undefined)
    return isAfterRestore
      ? { ...row, doubt: `No amount was found in it, so it may be a payout. ${quoted}` }
      : undefined;
  if (typeof reading === "string") return { ...row, doubt: `${reading} ${quoted}` };

  if (statusOf(cells.status) === "pending" || transfer.day === undefined || isUndated(source))
    return reading.kind === "withdrawal" && typed === undefined && !isAfterRestore
      ? undefined
      : {
          ...row,
          ...NOT_BOOKED,
          // Only this row shows that a lost payment is a payout, so it holds back money that comes in under its reference.
          ...(reading.kind === "withdrawal" && payment === undefined && { lastingId }),
          doubt: `${NOT_BOOKED.doubt} ${quoted}`,
        };
  const warning = warningIn(source.cells);
  if (reading.kind === "withdrawal")
    return {
      ...row,
      ...reading,
      ...((isAfterRestore || (typed ?? warning) !== undefined || LASTING_ID.test(text)) && {
        held: goingOut(text),
      }),
    };
  const against = source.cells.find(speaksAgainst);
  const isDeposit = payment === undefined ? entersLost && typed === "checked" : payment.kind === "deposit";
  if (!isDeposit)
    return {
      ...row,
      ...reading,
      userId: undefined,
      typed: undefined,
      held: warning ?? `${whyUnnamed(line)} ${quoted}`,
    };
  const doubt = warning ?? (against && `It is marked "${against}".`);
  if (doubt !== undefined) return { ...row, doubt };
  const kind = kinds?.add(source.number, withoutReference(line));
  if (kind?.isIncoming === false)
    return {
      ...row,
      doubt: `Nobody has confirmed that rows like row ${kind.row} are booked money that came in.`,
      awaitsKind: true,
    };
  const differs =
    payment !== undefined &&
    reading.amount !== payment.amount &&
    `Deposit ${payment.id} is for another amount.`;
  return { ...row, ...reading, ...(differs && { held: differs }) };
}

function speaksAgainst(cell: string): boolean {
  if (!/^\D{2,30}$/.test(cell)) return false;
  return (
    directionOf(cell) === "out" ||
    (statusOf(cell) ?? "done") !== "done" ||
    (typeOf(cell)?.kind ?? "deposit") !== "deposit"
  );
}

function whyUnnamed({ typed, payment, userId }: Line): string {
  if (typed === "several") return "It has the references of several payments.";
  if (payment !== undefined)
    return `It came in under the reference of ${payment.kind} ${payment.id}, which may have been returned.`;
  if (typed === "checked")
    return `It names a payment of customer id:${userId} that a restore has lost. Check its amount, and which way the money went.`;
  return "It names no deposit that the book has. Its pay reference may be missing, cut or mistyped.";
}

function goingOut(text: string): string {
  return `This money went out, and may be a withdrawal or a returned deposit. It reads "${text.slice(0, 200)}".`;
}

/** Rent and fees name no payment, and have an amount that no customer has moved. */
function withoutOwnSpending(rows: StatementFile["rows"], amounts: Set<number>): StatementFile["rows"] {
  for (const row of rows) if ("kind" in row && row.kind === "deposit") amounts.add(row.amount);
  return rows.flatMap((row) => {
    if ("doubt" in row || row.kind === "deposit" || row.held !== undefined) return row;
    return amounts.has(row.amount) ? { ...row, held: goingOut(row.transfer!.text) } : [];
  });
}

async function recentAmounts(read: Read): Promise<Set<number>> {
  const recent: PaymentView[] = [];
  for (let place: { cursor?: number } = {}; recent.length < RECENT_PAYMENTS;) {
    const { items, nextCursor } = await read((book) => book.payments({ limit: 200, ...place }));
    recent.push(...items);
    if (nextCursor === null) break;
    place = { cursor: nextCursor };
  }
  return new Set([...recent, ...(await read(waitingWithdrawals))].map(({ amount }) => amount));
}
