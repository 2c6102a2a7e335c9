// Makes the answers of the routes in `contract.ts` from the book's daybook.
import type { UserId } from "@quorumbook/betting-core";
import {
  bettingReport,
  customerList,
  largestLiabilities,
  noFigures,
  type Place,
} from "@quorumbook/betting-core/internal";
import { invalidField } from "../../contract/invalid-field.ts";
import type { AnswerOf, RequestOf } from "../../contract/route.ts";
import { timeToWire } from "../../contract/times.ts";
import { DAY_MS, dayToWire, spanOf } from "../profit-by-day/days.ts";
import { type BUSINESS_ROUTES, RECENT_DAYS } from "./contract.ts";
import { count } from "./count.ts";
import type { Counted } from "./daybook-keeper.ts";

type Today = (typeof BUSINESS_ROUTES)["GET /api/admin/today"];
type Report = (typeof BUSINESS_ROUTES)["GET /api/admin/reports/betting"];
type Customers = (typeof BUSINESS_ROUTES)["GET /api/admin/customers"];

const LIABILITIES_SHOWN = 5;
const NO_ROWS = { total: 0, items: [], nextCursor: null };

export async function todayAnswer(
  { book, daybook, timeZone }: Counted,
  now: number,
): Promise<AnswerOf<Today>> {
  const from = daybook.dayOf(now) - RECENT_DAYS + 1;
  const { progress } = await count(daybook.cover(from));
  const { answer: largest = [] } = await count(largestLiabilities(daybook, LIABILITIES_SHOWN));
  const days = Array.from({ length: progress < 1 ? 0 : RECENT_DAYS }, (_, place) => {
    const { total = noFigures(), customers = 0 } = daybook.days.get(from + place) ?? {};
    return { day: dayToWire(from + place), ...total, customers };
  });
  const multiples = Math.max(0, 0 - book.multiples.exposure().worst);
  return { progress, timeZone, days, liability: { singles: book.totals().exposure, multiples, largest } };
}

export async function reportAnswer(
  { book, daybook, timeZone }: Counted,
  now: number,
  query: RequestOf<Report>["query"],
): Promise<AnswerOf<Report>> {
  const { by = "day", sort = "age" } = query;
  const { to = daybook.dayOf(now), from = Math.max(0, to - RECENT_DAYS + 1) } = spanOf(query);
  if (from > to) throw invalidField("/from", `must not be after today, which is ${dayToWire(to)}`);
  const { progress, answer } = await count(
    bettingReport(daybook, { by, from, to, sort, ...pageWanted(query) }),
  );
  const deleted = book.archive.segments[book.archive.forgotten - 1];
  const head = {
    progress,
    timeZone,
    from: dayToWire(from),
    to: dayToWire(to),
    ...(deleted && daybook.dayOf(deleted.at) >= from && { deletedUntil: timeToWire(deleted.at) }),
  };
  if (answer === undefined) return { ...head, sum: null, ...NO_ROWS };
  const { sum, total, items, next } = answer;
  const dated = by === "day" ? items.map((row) => ({ ...row, key: dayToWire(Number(row.key)) })) : items;
  return { ...head, sum, total, items: dated, nextCursor: cursorOf(next) };
}

export async function customersAnswer(
  { daybook }: Counted,
  now: number,
  query: RequestOf<Customers>["query"],
  users: Readonly<Record<"staff" | "blocked", readonly UserId[]>>,
): Promise<AnswerOf<Customers>> {
  const { sort = "opened", state } = query;
  const [betSince, noBetSince] = [query.betWithinDays, query.noBetForDays].map(
    (days) => days && now - days * DAY_MS,
  );
  const { progress } = await count(daybook.cover(0));
  const needsFigures = (sort !== "opened" && sort !== "balance") || (betSince ?? noBetSince) !== undefined;
  if (progress < 1 && needsFigures) return { progress, ...NO_ROWS };
  const wanted = { sort, state, betSince, noBetSince, now, ...users, ...pageWanted(query) };
  const { total, items, next } = (await count(customerList(daybook, wanted))).answer!;
  return {
    progress,
    total,
    items: items.map(({ openedAt, lastBetAt, ...row }) => ({
      ...row,
      openedAt: timeToWire(openedAt),
      lastBetAt: lastBetAt === 0 ? null : timeToWire(lastBetAt),
      ...(progress < 1 && { netDeposits: null, result: null, lastBetAt: null }),
    })),
    nextCursor: cursorOf(next),
  };
}

function pageWanted({ order = "desc", limit = 50, cursor }: RequestOf<Report | Customers>["query"]) {
  return { order, limit, after: cursor?.split("_").map(Number) as Place | undefined };
}

function cursorOf(place: Place | undefined): string | null {
  return place?.join("_") ?? null;
}
