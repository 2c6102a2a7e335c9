// What tells one bank transfer from another, and the words with which a bank marks one that must not be credited.
import type { GridRow } from "@quorumbook/server-kit";
import { findDate } from "@quorumbook/server-kit/text";
import { DAY_MS } from "../../profit-by-day/days.ts";
import type { Header } from "./header.ts";
import { cellOf, type Chosen } from "./lines.ts";
import type { Line } from "./read-row.ts";
import { isDate } from "./words.ts";

export interface Transfer {
  /** The booking day, counted from 1970. */
  readonly day: number | undefined;
  /** The file has an earlier and a later day, so it has all transfers of this one. */
  readonly isDayWhole: boolean;
  /** The bank's own id, the balance after the row, and what the payer typed. Each may be empty. */
  readonly id: string;
  readonly balance: string;
  readonly text: string;
}

export const BALANCE_TITLE = /balance|saldo|solde|kontostand/;

/** These words only ever send a row to a person. No row is confirmed because it lacks them. */
const NOT_A_DEPOSIT =
  /(\b|_)(refund|revers[ae]|return|charge.?back|unpaid|storn[io]|retour|pending|vorgemerkt)|r(ü|ue)ck(bu|gabe|la|za|üb|ueb)|erstatt/i;

export function warningIn(cells: readonly string[]): string | undefined {
  const cell = cells.find((each) => NOT_A_DEPOSIT.test(each));
  return cell && `It may be a refund, a return or a pending row: "${cell.slice(0, 80)}".`;
}

/** What a bank writes where a transfer has no id. */
export const NO_ID = /^(NOTPROVIDED|NONREF|N\/A|0+)$/i;

/** An id has a digit and no blank. */
export function looksLikeId(reference: string): boolean {
  return !/^\D*$|\s/.test(reference);
}

/** A bank books a transfer at most so many days after a cashier could see it. */
const BOOKING_DAYS_MAX = 4;

/** For the strict reading, whose column of references may hold the bank's ids or the payers' texts. */
export function transferReader(
  { keys, known }: Header,
  chosen: Chosen,
  texts: ReadonlySet<number>,
  dayOf: ReturnType<typeof daysOf>,
) {
  const [place = -1] = chosen.reference;
  const balanceAt = keys.findIndex((key) => BALANCE_TITLE.test(key));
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
      balance: cellOf(source.cells, balanceAt),
    };
  };
}

/** Reads the first column of dates. Where day and month could be swapped, the order with the more recent dates wins. */
export function daysOf(
  rows: readonly GridRow[],
  now: number,
): (row: GridRow) => Pick<Transfer, "day" | "isDayWhole"> {
  const sample = rows.slice(0, 50);
  const hasDate = (cell = ""): boolean => isDate(cell) && findDate(cell) !== undefined;
  const width = Math.max(0, ...sample.map(({ cells }) => cells.length));
  const counts = Array.from(
    { length: width },
    (_, at) => sample.filter(({ cells }) => hasDate(cells[at])).length,
  );
  const place = counts.findIndex((count) => 2 * count > Math.max(...counts));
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
