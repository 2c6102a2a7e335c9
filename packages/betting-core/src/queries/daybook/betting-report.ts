// Turnover and result of a period, in groups.

import type { Counting } from "../in-steps.ts";
import type { Daybook } from "./daybook.ts";
import { addFigures, addUnder, type Figures, netDepositsOf, noFigures } from "./figures.ts";
import { type BetGrouping, type Group, groupOf } from "./groups.ts";
import { type PageWanted, type SortedPage, sortedPage } from "./sorted-page.ts";

const SOURCES_PER_STEP = 128;

interface ReportWanted extends PageWanted {
  readonly by: "day" | "customer" | BetGrouping;
  /** The first and the last day. */
  readonly from: number;
  readonly to: number;
  /** By `age`, the oldest day, account or match comes first. */
  readonly sort: "age" | "netDeposits" | "bets" | "turnover" | "settled" | "result";
}

/** A day's key is its number, and a customer's their id. Only a day has `customers`. */
type Heading = Group & { readonly customers?: number };

interface Grouped {
  readonly sums: { keys(): Iterable<number>; get(id: number): Figures | undefined };
  readonly headingOf: (id: number) => Heading;
}

export function* bettingReport(
  daybook: Daybook,
  wanted: ReportWanted,
): Counting<SortedPage<Heading & Figures> & { readonly sum: Figures }> {
  const { by, sort } = wanted;
  const { sums, headingOf } = yield* by === "customer"
    ? byCustomer(daybook, wanted)
    : by === "day"
      ? byDay(daybook, wanted)
      : byBets(daybook, by, wanted);
  const sum = noFigures();
  const valueOf = (id: number): number => {
    const figures = sums.get(id)!;
    addFigures(sum, figures);
    if (sort === "age") return 0;
    return sort === "netDeposits" ? netDepositsOf(figures) : figures[sort];
  };
  const page = yield* sortedPage(sums.keys(), wanted, valueOf, (id) => ({
    ...headingOf(id),
    ...sums.get(id)!,
  }));
  return { ...page, sum };
}

function* byDay(daybook: Daybook, { from, to }: ReportWanted): Counting<Grouped> {
  yield* daybook.cover(from);
  return {
    sums: new Map(daybook.daysIn(from, to).map(([day, { total }]) => [day, total])),
    headingOf: (day) => ({ key: String(day), customers: daybook.days.get(day)!.customers }),
  };
}

/** Its two passes over the ledger each make half of the progress. */
function* byCustomer(daybook: Daybook, { from, to }: ReportWanted): Counting<Grouped> {
  for (const progress of daybook.cover(from)) yield progress / 2;
  const counting = daybook.byAccount(from, to);
  let step = counting.next();
  for (; step.done !== true; step = counting.next()) yield (1 + step.value) / 2;
  return { sums: step.value, headingOf: (account) => ({ key: daybook.state.accounts.nameOf(account) }) };
}

/** A group's id is its lowest source, so all nodes give the same cursors. */
function* byBets(daybook: Daybook, by: BetGrouping, { from, to }: ReportWanted): Counting<Grouped> {
  yield* daybook.cover(from);
  const bySource = new Map<number, Figures>();
  for (const [, day] of daybook.daysIn(from, to)) {
    for (const [source, figures] of day.bySource) addUnder(bySource, source, figures);
    yield 1;
  }
  const headingOf = (source: number): Group => groupOf(daybook.state, by, source);
  const sums = new Map<number, Figures>();
  const ids = new Map<string, number>();
  for (const [place, source] of Int32Array.from(bySource.keys()).sort().entries()) {
    const { key } = headingOf(source);
    if (!ids.has(key)) ids.set(key, source);
    addUnder(sums, ids.get(key)!, bySource.get(source)!);
    if (place % SOURCES_PER_STEP === 0) yield 1;
  }
  return { sums, headingOf };
}
