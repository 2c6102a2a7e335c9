// What tells one bank transfer from another, and the words with which a bank marks one that must not be credited.
import type { GridRow } from "@quorumbook/server-kit";
import { DAY_MS, findDate } from "@quorumbook/server-kit/text";
import type { Header } from "./header.ts";
import { cellOf, type Chosen } from "./lines.ts";
import type { Line } from "./read-row.ts";
import { isDate } from "./words.ts";

export interface Transfer {
  /** The booking day, counted from 1970. */
  readonly day: number | undefined;
  /** The file has an earlier and a later day, so it has all transfers of this one. */
  readonly isDayWhole: boolean;
  /** The bank's own id, the row's time of day and balance, and what the payer typed. Each may be empty. */
  readonly id: string;
  readonly stamp: string;
  readonly text: string;
}

export const BALANCE_TITLE = /balance|saldo|solde|kontostand/;
const BOOKING_DATE_TITLE = /^((book|booking|posting|posted|transaction)?date|(buchungs)?datum|buchungstag)$/;

export function stampOf({ cells }: GridRow, keys: Header["keys"]): string {
  const times = cells.filter((cell) => /\d:\d\d/.test(cell) && isDate(cell));
  return [
    ...times.slice(0, 1),
    cellOf(
      cells,
      keys.findIndex((key) => BALANCE_TITLE.test(key)),
    ),
  ].join();
}

/** Banks leave the booking date of a pending row empty, or write a word there. A file without dates has no such rows. */
export function lacksDate(rows: readonly GridRow[], keys: Header["keys"]): (row: GridRow) => boolean {
  const places = [keys.findIndex((key) => BOOKING_DATE_TITLE.test(key)), placeOfDates(rows)];
  const place = places.find((at) => at >= 0);
  return ({ cells }) => place !== undefined && !/\d/.test(cellOf(cells, place));
}

/** A pending row comes again once it is booked. It names no payment, so that it holds back no other row. */
export const NOT_BOOKED = {
  reference: "",
  lastingId: undefined,
  doubt: "It is not booked yet, or has no date.",
};

/** These words send a row to a person, whatever else speaks for it. */
const NOT_A_DEPOSIT =
  /(\b|_)(refund|revers[ae]|return|charge.?back|unpaid|storn[io]|retour|pending|vorgemerkt)|r(ü|ue)ck(bu|gabe|la|za|üb|ueb)|erstatt|rembours|reembols|rimbors|devolu[cç]|estorno|terug(be|bo|st)|zwrot/i;

export function warningIn(cells: readonly string[]): string | undefined {
  const cell = cells.find((each) => NOT_A_DEPOSIT.test(each));
  return cell && `It may be a refund, a return or a pending row: "${cell.slice(0, 80)}".`;
}

/** What a bank writes where a transfer has no id. */
export const NO_ID = /^(NOTPROVIDED|NONREF|N\/A|0+)$/i;

/** An id has a digit and no blank. */
function looksLikeId(reference: string): boolean {
  return !/^\D*$|\s/.test(reference);
}

/** A bank books a transfer at most so many days after a cashier could see it. */
export const BOOKING_DAYS_MAX = 4;

/** For the strict reading, whose column of references may hold the bank's ids or the payers' texts. */
export function transferReader(
  { keys, known }: Header,
  chosen: Chosen,
  texts: ReadonlySet<number>,
  dayOf: ReturnType<typeof daysOf>,
) {
  const [place = -1] = chosen.reference;
  const mayHoldTexts = known === undefined && chosen.customer.length === 0 && !keys[place]?.endsWith("id");
  return (
    { cells: { reference }, hasTextAsReference, lastingId, typed, payment }: Line,
    source: GridRow,
  ): Transfer => {
    const dated = dayOf(source);
    const recurs =
      payment?.reference === reference && (dated.day ?? 0) > payment.decidedAt! / DAY_MS + BOOKING_DAYS_MAX;
    const looksTyped = mayHoldTexts && (texts.has(place) || recurs || !looksLikeId(reference));
    const isOfProgram = lastingId !== undefined && typed === undefined && !/\s/.test(reference);
    const isText =
      !isOfProgram &&
      (hasTextAsReference === true || looksTyped || (typed === "checked" && NO_ID.test(reference)));
    return {
      ...dated,
      id: isText ? "" : reference,
      text: isText ? reference : "",
      stamp: stampOf(source, keys),
    };
  };
}

/** Reads the first column of dates. Where day and month could be swapped, the order with the more recent dates wins. */
export function daysOf(
  rows: readonly GridRow[],
  now: number,
): (row: GridRow) => Pick<Transfer, "day" | "isDayWhole"> {
  const place = placeOfDates(rows);
  const texts = [...new Set(rows.map(({ cells }) => cells[place] ?? ""))];
  const [dayFirst, monthFirst] = [false, true].map((isSwapped) => {
    const days = new Map(texts.map((text) => [text, dayIn(text, isSwapped)]));
    const valid = [...days.values()].filter((day) => day !== undefined).sort((one, other) => one - other);
    return { days, valid, age: valid.reduce((sum, day) => sum + Math.abs(now / DAY_MS - day), 0) };
  }) as [Dates, Dates];
  const lead = monthFirst.valid.length - dayFirst.valid.length || dayFirst.age - monthFirst.age;
  const { days, valid } = lead > 0 ? monthFirst : dayFirst;
  return ({ cells }) => {
    const day = days.get(cells[place] ?? "");
    return { day, isDayWhole: day !== undefined && valid[0]! < day && day < valid.at(-1)! };
  };
}

export function placeOfDates(rows: readonly GridRow[]): number {
  const sample = rows.slice(0, 50);
  const hasDate = (cell = ""): boolean => isDate(cell) && findDate(cell) !== undefined;
  const width = Math.max(0, ...sample.map(({ cells }) => cells.length));
  const counts = Array.from(
    { length: width },
    (_, at) => sample.filter(({ cells }) => hasDate(cells[at])).length,
  );
  return counts.findIndex((count) => 2 * count > Math.max(...counts));
}

interface Dates {
  readonly days: Map<string, number | undefined>;
  readonly valid: number[];
  readonly age: number;
}

function dayIn(text: string, isSwapped: boolean): number | undefined {
  const date = findDate(text);
  if (date === undefined) return undefined;
  const swaps = isSwapped && date.isOrderOpen && !date.text.includes(".");
  const [month, day] = swaps ? [date.day, date.month] : [date.month, date.day];
  return month > 12 ? undefined : Date.UTC(date.year, month - 1, day) / DAY_MS;
}
