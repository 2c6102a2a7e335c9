// The days of `quorumbook report`. A long count takes several requests, so a node keeps those that are under way.
import type { Book } from "@quorumbook/betting-core";
import {
  type Counting,
  dateReader,
  deletedForReport,
  hasReservedRows,
  type ReportRow,
  sumLedger,
} from "@quorumbook/betting-core/internal";
import { zoneNamed } from "@quorumbook/server-kit/text";
import { invalidField } from "../../contract/invalid-field.ts";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { RequestOf } from "../../contract/route.ts";
import { timeToWire } from "../../contract/times.ts";
import { spanOf } from "../profit-by-day/days.ts";
import type { BUSINESS_ROUTES } from "./contract.ts";
import { count } from "./count.ts";

type Query = RequestOf<(typeof BUSINESS_ROUTES)["GET /api/admin/reports/days"]>["query"];

/** Each holds one row a day. A count that has been pushed out begins again. */
const COUNTS_MAX = 8;

/** The count that was used last comes last. A book that a snapshot has replaced takes its counts with it. */
const underWay = new WeakMap<Book, Map<string, Counting<ReportRow[]>>>();

/** Calls must not overlap. */
export async function ledgerDays(book: Book, asked: Query) {
  const query = checked(book, asked);
  const { forgotten, segments } = book.archive;
  const { currency, timeZone: bookTimeZone = "UTC" } = book.rules();
  const deletedUntil = segments[forgotten - 1]?.at;
  const head = {
    index: query.index,
    currency,
    bookTimeZone,
    hasPayments: book.payments({ limit: 1 }).items.length > 0,
    ...(deletedUntil !== undefined && { recordsFrom: timeToWire(deletedUntil) }),
  };
  const counts = underWay.getOrInsert(book, new Map());
  const name = JSON.stringify([query, forgotten]);
  if (!counts.has(name) && hasReservedRows(book))
    return { ...head, progress: 0, waits: true as const, items: [] };
  const counting = counts.get(name) ?? sumLedger(book, query);
  // A count that throws cannot go on.
  counts.delete(name);
  const { progress, answer } = await count(counting);
  // A deletion between two steps would have hidden the bets of some rows.
  if (book.archive.forgotten !== forgotten) return { ...head, progress: 0, items: [] };
  if (answer === undefined) counts.set(name, counting);
  if (counts.size > COUNTS_MAX) counts.delete(counts.keys().next().value!);
  return { ...head, progress, items: answer?.map(({ key, ...figures }) => ({ day: key, ...figures })) ?? [] };
}

function checked(book: Book, asked: Query) {
  const { to, index = book.index } = asked;
  spanOf(asked);
  const timeZone = zoneNamed(asked.timeZone ?? "UTC");
  if (timeZone === undefined)
    throw invalidField("/timeZone", "must be a time zone such as UTC or Europe/Rome");
  if (index > book.index)
    throw invalidField("/index", `must not be past the book's last entry, which is ${book.index}`);
  const from = asked.from ?? to ?? dateReader(timeZone)(book.at);
  const query = { by: "day", from, to, timeZone, index } as const;
  const deleted = deletedForReport(book, query);
  if (deleted !== undefined) {
    const detail = `The records until ${timeToWire(deleted.at)} were deleted, and the report ends before that.`;
    throw new ProblemError({ code: "archive_forgotten", detail });
  }
  return query;
}
