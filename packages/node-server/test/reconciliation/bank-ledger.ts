// What a bank has really booked, and its statements in each format.
import { balance, camtWith, page, period } from "../../../sources/test/statement-files.ts";
import { DAY } from "./bank-desk.ts";

export const HOUR = 3_600_000;

export interface Booking {
  readonly id: string;
  readonly at: number;
  /** It is negative for a payout. */
  readonly amount: number;
  readonly userId: string;
  readonly payReference: string;
  readonly lastingId: string;
}

/** Whole days in the bank's zone, which is so many hours ahead of UTC. */
export interface Days {
  readonly first: number;
  readonly last: number;
  readonly hours: number;
  /** The time of the export. By default, the last day is over. */
  readonly at?: number;
  /** The file is the first of two pages, and has at most so many rows. */
  readonly pageRows?: number;
}

export const startOf = ({ first, hours }: Days) => first * DAY - hours * HOUR;
export const endOf = ({ last, hours }: Days) => (last + 1) * DAY - hours * HOUR;

const date = (day: number) => new Date(day * DAY).toISOString().slice(0, 10);
const dotted = (day: number) => date(day).split("-").reverse().join(".");
const offset = ({ hours }: Days) => `${hours < 0 ? "-" : "+"}${String(Math.abs(hours)).padStart(2, "0")}:00`;
const money = (amount: number) => (amount / 100).toFixed(2);
type Row = Booking & { readonly day: number };

const entries = (rows: Row[]) =>
  rows.map(
    ({ id, day, amount, payReference }) =>
      `<Ntry><Amt Ccy="EUR">${money(Math.abs(amount))}</Amt><CdtDbtInd>${amount < 0 ? "DBIT" : "CRDT"}</CdtDbtInd><Sts>BOOK</Sts>
      <BookgDt><Dt>${date(day)}</Dt></BookgDt><AcctSvcrRef>${id}</AcctSvcrRef>
      <NtryDtls><TxDtls><RmtInf><Ustrd>${payReference}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>`,
  );
const strict = (rows: Row[]) => [
  "Date,Transaction ID,Type,Amount,Customer,lastingId",
  ...rows.map(({ day, id, amount, userId, lastingId }) =>
    [date(day), id, amount < 0 ? "payout" : "deposit", money(amount), userId, lastingId].join(),
  ),
  "",
];

const camt = (days: Days, ...parts: string[]) =>
  camtWith(
    `<CreDtTm>${new Date((days.at ?? endOf(days)) + days.hours * HOUR).toISOString().slice(0, -1)}${offset(days)}</CreDtTm>`,
    ...parts,
  );
const pageLine = ({ pageRows }: Days) => (pageRows === undefined ? [] : ["Page 1 of 2"]);

export const FORMATS = {
  camt: (rows: Row[], days: Days) =>
    camt(
      days,
      days.pageRows === undefined ? "" : page(1, false),
      period(`${date(days.first)}T00:00:00${offset(days)}`, `${date(days.last)}T23:59:59.999${offset(days)}`),
      ...entries(rows),
    ),
  camtBalances: (rows: Row[], days: Days) =>
    camt(
      days,
      balance("PRCD", date(days.first - 1)),
      balance(
        days.pageRows === undefined ? "CLBD" : "ITBD",
        date(days.last) + offset(days),
        rows.reduce((sum, { amount }) => sum + amount, 0) / 100,
      ),
      ...entries(rows),
    ),
  bank: (rows: Row[], days: Days) =>
    [
      ...pageLine(days),
      `Zeitraum:;${dotted(days.first)} - ${dotted(days.last)} UTC${offset(days)}`,
      "Buchungstag;Vorgang;Verwendungszweck;Umsatz;Transaction ID",
      ...rows.map(({ id, day, payReference, amount }) =>
        [dotted(day), "SEPA", payReference, money(amount).replace(".", ","), id].join(";"),
      ),
      "",
    ].join("\n"),
  provider: (rows: Row[], days: Days) =>
    [
      ...pageLine(days),
      `From,${date(days.first)}`,
      `To,${date(days.last)}`,
      `Time zone,UTC${offset(days)}`,
      ...strict(rows),
    ].join("\n"),
  withoutPeriod: (rows: Row[]) => strict(rows).join("\n"),
};
export type Format = keyof typeof FORMATS;

export function statementOf(format: Format, ledger: readonly Booking[], days: Days): string {
  const rows = ledger
    .filter(({ at }) => startOf(days) <= at && at < Math.min(endOf(days), days.at ?? Infinity))
    .map((booking) => ({ ...booking, day: Math.floor((booking.at + days.hours * HOUR) / DAY) }))
    .sort((one, other) => one.at - other.at);
  return FORMATS[format](rows.slice(0, days.pageRows), days);
}
