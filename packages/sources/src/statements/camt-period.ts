// The time that the statements of a CAMT.053 file cover together.
import type { RouteRequest } from "@quorumbook/client";

type Body = RouteRequest<"POST /api/admin/payments/reconcile">["body"];
export type Reach = Pick<Body, "period" | "incomplete">;

export interface Page {
  readonly number: number;
  readonly isLast: boolean;
}

export interface Balance {
  /** Such as CLBD for the closing balance. */
  readonly code: string;
  /** It stands between two pages. */
  readonly isInterim: boolean;
  readonly amount: number;
  readonly date: string;
}

/** What one statement says about itself. Times are as the file writes them, and are empty if it lacks them. */
export interface CamtHeading {
  readonly account: string;
  readonly from: string;
  readonly until: string;
  readonly createdAt: string;
  readonly balances: readonly Balance[];
  readonly page: Page | undefined;
  /** That of its message, if it has none of its own. */
  readonly pageNumber: number;
  /** The sum of its booked entries, and the first day on which one was booked. */
  readonly change: number;
  readonly firstDay: string;
}

interface Part
  extends Pick<CamtHeading, "account" | "from" | "until" | "createdAt" | "pageNumber" | "change"> {
  readonly opening: Balance | undefined;
  readonly closing: Balance | undefined;
}

const DAY_MS = 86_400_000;
const ZONE = /(Z|[+-]\d\d:\d\d)$/;

/** Each page that is not the last needs a next one, and each later page needs one before it. */
export function lacksPage(pages: readonly Page[]): boolean {
  const announced = pages.flatMap(({ number, isLast }) => (isLast ? [] : number + 1));
  const later = pages.flatMap(({ number }) => (number > 1 ? number : []));
  const listed = (numbers: number[]): string => numbers.sort((one, other) => one - other).join();
  return listed(announced) !== listed(later);
}

/** A file with several accounts covers only the time that it covers for each of them. */
export function camtPeriod(headings: readonly CamtHeading[]): Reach {
  const placeOf = ({ until, from }: Part): number => timeOf(until || from) || 0;
  const parts = headings
    .map(partOf)
    .sort((one, other) => placeOf(one) - placeOf(other) || one.pageNumber - other.pageNumber);
  const byAccount = [...new Set(parts.map(({ account }) => account))].map((account) =>
    withPagesJoined(parts.filter((part) => part.account === account)),
  );
  const isPart = byAccount.some((own) => own.some((part, at) => !addsUp(part) || isGap(part, own[at + 1])));
  const accounts = byAccount.map(joined).filter(({ until }) => until !== "");
  const [first] = accounts.toSorted((one, other) => timeOf(one.until) - timeOf(other.until));
  const starts = accounts.map(({ from }) => from).filter(Boolean);
  const from = starts.sort((one, other) => timeOf(one) - timeOf(other)).at(-1);
  const period = first && {
    ...(from && { from }),
    until: first.until,
    ...(first.createdAt && { createdAt: first.createdAt }),
  };
  return { ...(period && { period }), ...(isPart && { incomplete: "balances" }) };
}

/** The period is optional in the standard, but the balances have dates. A time without a zone has that of the others. */
function partOf({ from, until, createdAt, balances, firstDay, ...heading }: CamtHeading): Part {
  const withCode = (wanted: string) => balances.filter(({ code }) => code === wanted);
  const opening = [...withCode("OPBD"), ...withCode("PRCD"), ...withCode("ITBD")][0];
  const closing = withCode("CLBD")[0] ?? withCode("ITBD").at(-1);
  const zone = [until, from, closing?.date ?? "", createdAt]
    .map((text) => ZONE.exec(text)?.[0])
    .find(Boolean);
  const zoned = (text = ""): string => (!isTime(text) ? "" : ZONE.test(text) ? text : text + (zone ?? ""));
  // Some banks write the last day as the midnight with which it begins.
  const isDay = until.includes("T00:00:00") && (until === from || until.startsWith(`${closing?.date}T`));
  const end = zoned(isDay ? until.replace(/T[\d:.]+/, "") : until) || zoned(closing?.date);
  // Some banks date the previous closing balance with the statement's own day.
  const [firstDate] = [
    opening?.code === "PRCD" ? dayAfter(opening.date) : opening?.date,
    ...(opening ? [firstDay, closing?.date] : []),
  ]
    .map((date) => zoned(date))
    .filter(Boolean)
    .sort((one, other) => one.slice(0, 10).localeCompare(other.slice(0, 10)));
  return {
    ...heading,
    from: zoned(from) || (firstDate ?? ""),
    until: end,
    createdAt: zoned(createdAt),
    opening,
    closing,
  };
}

/** Some banks repeat the whole statement's balances on each page, and others give each page its own. */
function withPagesJoined(parts: readonly Part[]): Part[] {
  const whole: Part[] = [];
  for (const part of parts) {
    const before = part.pageNumber > 1 || part.opening?.isInterim === true ? whole.pop() : undefined;
    whole.push(
      before
        ? { ...part, from: before.from, opening: before.opening, change: before.change + part.change }
        : part,
    );
  }
  return whole;
}

function addsUp({ opening, closing, change }: Part): boolean {
  if (opening?.isInterim === true || closing?.isInterim === true) return false;
  return opening === undefined || closing === undefined || opening.amount + change === closing.amount;
}

/** A bank sends nothing for a day without entries, so the balances show whether a statement is missing. Otherwise the days must. */
function isGap({ closing, until }: Part, next: Part | undefined): boolean {
  if (next === undefined) return false;
  if (closing !== undefined && next.opening !== undefined) return next.opening.amount !== closing.amount;
  return Date.parse(next.from.slice(0, 10)) - Date.parse(until.slice(0, 10)) > DAY_MS;
}

function joined(parts: readonly Part[]): Part {
  const beforeGap = parts.find((part, at) => isGap(part, parts[at + 1]));
  return { ...(beforeGap ?? parts.at(-1)!), from: parts[0]!.from };
}

/** A file whose period cannot be read still has its rows. */
function isTime(text: string): boolean {
  const [, day = ""] = /^(20\d\d-\d\d-\d\d)[\dTZ:.+-]{0,30}$/.exec(text) ?? [];
  const midnight = Date.parse(day);
  return !Number.isNaN(midnight) && new Date(midnight).toISOString().startsWith(day);
}

function dayAfter(date = ""): string {
  const midnight = date.includes("T") ? NaN : Date.parse(date.slice(0, 10));
  return Number.isNaN(midnight)
    ? date
    : new Date(midnight + DAY_MS).toISOString().slice(0, 10) + date.slice(10);
}

/** It only orders the times of one file, so it ignores their zone. */
function timeOf(text: string): number {
  const wall = text.replace(ZONE, "");
  return Date.parse(wall.includes("T") ? `${wall}Z` : `${wall}T23:59:59Z`);
}
