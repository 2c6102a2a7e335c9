// Reads a provider's statement: the movements of customers' money, and all that it cannot be sure of.
import type { Book, PaymentView } from "@quorumbook/betting-core";
import {
  checkCells,
  columnNames,
  decodeText,
  findGrid,
  type GridRow,
  InputError,
  inSlices,
  likelyHeader,
  someOf,
} from "@quorumbook/server-kit";
import type { Movement } from "./book-payments.ts";
import type { Incomplete, RowKind, StatementColumn } from "./shapes.ts";
import { conventionsOf } from "./conventions.ts";
import { type Answers, type Header, headerOf, isHeader, PARTS } from "./header.ts";
import { cellOf, type Chosen, chooseColumns, lineOf } from "./lines.ts";
import { moneyOf } from "./money.ts";
import { placesOfTexts } from "./naming.ts";
import type { Period, Table } from "./period.ts";
import { amountOf, amountText, type Line, type Reading, readRow } from "./read-row.ts";
import { areRowNumbers, isRunningBalance } from "./running-columns.ts";
import { daysOf, lacksDate, NOT_BOOKED, type Transfer, transferReader, warningIn } from "./transfer.ts";
import { type Evidence, isUnclear } from "./unclear-columns.ts";

/** So many rows are compared with the book to choose the columns. */
const SAMPLE_ROWS = 200;
const TOTAL = /^((grand|sub) ?)?(totals?|sum|summe|gesamt):?$/i;

/** Runs a query that may need the archive's files. */
export type Read = <Result>(query: (book: Book) => Result) => Promise<Result>;

interface Named
  extends Pick<Movement, "reference" | "lastingId" | "userId">,
    Pick<Line, "typed" | "isConverted" | "hasTextAsReference"> {
  readonly row: number;
  /** The reference of the payment that this row corrects. */
  readonly original: string;
  /** Set for a row whose text a payer has typed. */
  readonly transfer?: Transfer;
}
export type MovementRow = Named &
  Reading & {
    /** Why a person must decide it. Money that came in holds back no other row. */
    readonly held?: string | undefined;
    /** The customer's credits that may be this transfer. */
    readonly earlier?: readonly PaymentView[];
    /** It counts as booked, although the file cannot tell it from an equal transfer. */
    readonly isAssumed?: boolean;
  };
export type DoubtfulRow = Named & {
  readonly doubt: string;
  /** The only doubt is whether rows of its kind are money that came in. */
  readonly awaitsKind?: true;
};

export interface StatementFile {
  /** The name of a known export. */
  readonly format: string | null;
  readonly columns: readonly StatementColumn[];
  readonly rows: readonly (MovementRow | DoubtfulRow)[];
  /** So many rows move no customer's money. */
  readonly skipped: number;
  /** Why no row of this file may be entered. */
  readonly doubt: string | undefined;
  /** Set if it was read as an ordinary bank's statement. */
  readonly kinds?: readonly RowKind[];
  /** The lines of the file, and the time that they cover. */
  readonly table?: Table;
  readonly period?: Period | undefined;
  readonly incomplete?: Incomplete | undefined;
}

/** A table in which no header was found. It can be read once a person has named the reference and the amount. */
export class HeaderNotFound extends InputError {
  readonly columns: readonly StatementColumn[];

  constructor(columns: readonly StatementColumn[]) {
    const found = columns.length === 0 ? "" : ` Its columns are ${someOf(columns.map(({ name }) => name))}.`;
    super(
      `the file has no header with a column for the provider's reference and one for the amount.${found} Say which hold them, or rename them to reference and amount`,
    );
    this.columns = columns;
  }
}

/** @throws InputError if the file as a whole cannot be read */
export async function readStatement(file: string, answers: Answers, read: Read): Promise<StatementFile> {
  const text = decodeText(file);
  const grid = findGrid(text, (cells) => isHeader(cells, answers));
  if (grid.rows === undefined) throw await withoutHeader(grid.above, answers);
  const [first, ...below] = await Array.fromAsync(inSlices(grid.rows));
  const header = headerOf(first?.cells ?? [], answers);
  // Each column is judged by all rows, however short they are.
  checkCells(header.titles.length * below.length);
  const body = below.filter(({ cells }) => isMovement(cells, header));
  const step = Math.ceil(body.length / SAMPLE_ROWS);
  const sample = body.filter((_, at) => at % step === 0).map(({ cells }) => cells);
  const chosen = await read((book) => chooseColumns(book, header, sample));
  const lines: (Line & { source: GridRow })[] = [];
  for await (const source of inSlices(body)) {
    const line = await read((book) => lineOf(book, header, chosen, source.cells));
    if (line !== undefined) lines.push({ ...line, source });
  }
  const { currency } = await read((book) => book.rules());
  const conventions = conventionsOf({ header, chosen, above: grid.above, lines }, currency, answers.units);
  const isCut = endsAmidRow(text, grid.separator, header, lines);
  const rows: (MovementRow | DoubtfulRow)[] = [];
  const evidence = new Map<GridRow, Evidence>();
  const changes = new Map<GridRow, number | undefined>();
  const texts = await read((book) => placesOfTexts(book, sample));
  const transferOf = transferReader(header, chosen, texts, daysOf(body, await read((book) => book.at)));
  const isUndated = lacksDate(body, header.keys);
  const hasDates = !body.every(isUndated);
  // A bank may put its remark in another column than the payer's text.
  const mayWarn = (at: number): boolean =>
    texts.has(at) || (header.known === undefined && !header.ignored.has(at));
  let [known, contradicting] = [0, 0];
  for await (const line of inSlices(lines)) {
    const { source, cells, lastingId, userId, typed, isConverted, hasTextAsReference, payment } = line;
    const reading =
      (source.cells.slice(header.titles.length).some(Boolean) &&
        "It has more cells than the header, so they may have shifted.") ||
      (isCut && source === below.at(-1) && "The file ends in the middle of this row. Export it again.") ||
      readRow(line, conventions);
    changes.set(source, amountOf(cells, conventions.decimals));
    // Its amount may stand in a column that is not read.
    if (changes.get(source) === 0) evidence.set(source, { kind: undefined, isConfirmed: false });
    if (reading === undefined) continue;
    const transfer = transferOf(line, source);
    const { id, text } = transfer;
    const named = {
      row: source.number,
      reference: cells.reference,
      original: cells.original,
      lastingId,
      userId,
      ...((text !== "" || typed !== undefined) && { transfer }),
      ...(typed && { typed }),
      ...(isConverted && { isConverted }),
      ...(hasTextAsReference && { hasTextAsReference }),
    };
    if (typeof reading === "string") {
      rows.push({ ...named, doubt: reading });
      continue;
    }
    const needsDate = typed === "checked" || (typed === "unchecked" && hasDates);
    // A status says whether the row is booked, and so does a payment under its id.
    if (needsDate && !conventions.hasStatus && payment?.reference !== id && isUndated(source)) {
      rows.push({ ...named, ...NOT_BOOKED });
      continue;
    }
    const { kind, amount, status } = reading;
    const mayBeIncoming = typed !== undefined && status === "done" && (kind ?? "deposit") === "deposit";
    const held = mayBeIncoming && warningIn(source.cells.filter((_, at) => mayWarn(at)));
    rows.push({ ...named, ...reading, ...(held && { held }) });
    if (kind !== undefined) changes.set(source, kind === "deposit" ? amount : -amount);
    const isBooked = text === "" ? payment?.reference === id : payment?.state === "confirmed";
    const isKnown = payment !== undefined && isBooked && kind !== "chargeback";
    const agrees = isKnown && amount === payment.amount && (kind ?? payment.kind) === payment.kind;
    evidence.set(source, { kind, isConfirmed: agrees && status === "done" && payment.state === "confirmed" });
    if (isKnown) known++;
    // A payer can use a text again, for any amount.
    if (isKnown && (text === "" ? !agrees : hasOtherUnits(amount, payment.amount, currency.exponent)))
      contradicting++;
  }
  const isRunning = (at: number): boolean =>
    areRowNumbers(body.map((row) => cellOf(row.cells, at))) ||
    isRunningBalance(
      body.map((row) => ({
        balance: moneyOf(cellOf(row.cells, at), conventions.decimals),
        change: changes.get(row),
      })),
    );
  const columns = await columnsOf(header, chosen, body, evidence, (at) => texts.has(at) || isRunning(at));
  const doubt = unclearInWords(columns) ?? (2 * contradicting > known ? MISREAD : undefined);
  const table = { titles: header.titles, above: grid.above, body };
  const skipped = body.length - rows.length;
  return { format: header.known?.name ?? null, columns, rows, skipped, doubt, table };
}

export function hasOtherUnits(one: number, other: number, exponent: number): boolean {
  return Math.max(one, other) === Math.min(one, other) * 10 ** (exponent || 2);
}

export const MISREAD =
  "Most payments that the book knows have another amount or direction in this statement, so nothing is entered. Check its units, and which columns hold the amount and the direction.";

async function withoutHeader(top: readonly GridRow[], answers: Answers): Promise<HeaderNotFound> {
  const at = likelyHeader(top);
  if (at < 0) return new HeaderNotFound([]);
  const header = headerOf(top[at]?.cells ?? [], answers);
  return new HeaderNotFound(await columnsOf(header, header.places, top.slice(at + 1)));
}

/** A download that broke off ends without a line break, and lacks the last cells or the last digits of an amount. */
export function endsAmidRow(
  text: string,
  separator: string,
  { titles }: Header,
  lines: readonly Line[],
): boolean {
  const cells = text.slice(text.lastIndexOf("\n") + 1).split(separator);
  if (!/\w/.test(cells.join(""))) return false;
  if (cells.length < titles.findLastIndex(Boolean) + 1) return true;
  const amounts = lines.map((line) => amountText(line.cells));
  const last = amounts.pop() ?? "";
  const decimals = new Set(amounts.map(decimalsOf));
  return last === cells.at(-1) && decimals.size === 1 && decimalsOf(last) < Math.max(...decimals);
}

function decimalsOf(amount: string): number {
  return /[.,](\d*)\D*$/.exec(amount)?.[1]?.length ?? 0;
}

/** A repeated header and a row of totals are no movements. */
export function isMovement(cells: readonly string[], { titles }: Header): boolean {
  const words = cells.filter((cell) => /\p{L}/u.test(cell));
  const isTotal = words.length === 1 && TOTAL.test(words[0] ?? "");
  return !isTotal && titles.some((title, at) => title !== (cells[at] ?? ""));
}

async function columnsOf(
  header: Header,
  chosen: Chosen,
  rows: readonly GridRow[],
  evidence: ReadonlyMap<GridRow, Evidence> = new Map(),
  isExplained: (at: number) => boolean = () => false,
): Promise<StatementColumn[]> {
  const { keys, known, places, ignored } = header;
  const readPlaces = PARTS.flatMap((part) => chosen[part]);
  const columns: StatementColumn[] = [];
  for await (const [at, name] of inSlices(columnNames(header.titles).entries())) {
    const cells = [...new Set(rows.map((row) => cellOf(row.cells, at)))];
    const meaning = PARTS.find((part) => chosen[part].includes(at));
    const isSameAs = (other: number): boolean => rows.every((row) => row.cells[at] === row.cells[other]);
    const isHarmless = (): boolean =>
      ignored.has(at) ||
      // Another id of the movement, or the provider's own id of the customer.
      [...places.reference, ...places.original, ...places.customer].includes(at) ||
      !isUnclear(
        {
          title: header.titles[at] ?? "",
          key: keys[at] ?? "",
          cells,
          isCopy: readPlaces.some(isSameAs) || isExplained(at),
          movements: Array.from(evidence, ([row, its]) => ({ ...its, cell: cellOf(row.cells, at) })),
        },
        known,
      );
    const example = (cells.find((cell) => /[\p{L}1-9]/u.test(cell)) ?? "").slice(0, 100);
    columns.push({ name: name.slice(0, 100), example, meaning: meaning ?? (isHarmless() ? "ignore" : null) });
  }
  return columns;
}

function unclearInWords(columns: readonly StatementColumn[]): string | undefined {
  const unclear = columns
    .filter(({ meaning }) => meaning === null)
    .map(({ name, example }) => `"${name}" (${example.slice(0, 30)})`);
  if (unclear.length === 0) return undefined;
  return `These columns are not understood and could change an amount, so nothing is entered: ${someOf(unclear, 12, 140)}. Say what each holds, or that it is to be ignored.`;
}
