// Adds up the ledger for `quorumbook report`. Its rows never change, so the same log index always gives the same figures.

import type { BookState } from "../../all-features/book-state.ts";
import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import type { PaymentRecord, PaymentStep } from "../../features/payments/payments-table.ts";
import type { Segment } from "../../kernel/archive/archive.ts";
import type { GameId, UserId } from "../../kernel/base/units.ts";
import { unlessDeleted } from "../changes/unless-deleted.ts";
import { type Counting, inSteps } from "../in-steps.ts";
import { balancesNow } from "./balances.ts";
import { isBetting, type Movement } from "./movement.ts";
import { type GROUPINGS, REPORT_FIGURES, type ReportFigure } from "./report-figures.ts";
import { visitMovements } from "./visit-movements.ts";

type Figures = Record<ReportFigure, number>;
type Levels = Record<"amount" | "debt" | "opened", number>;

export interface ReportQuery {
  readonly by: (typeof GROUPINGS)[number];
  /** The last log entry that counts. */
  readonly index: number;
  /** The first and last day that count, as YYYY-MM-DD. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly timeZone: string;
}

export interface ReportRow extends Figures {
  /** The day, the fixture's ref, or the customer's id. A game without a fixture is "game 7". */
  readonly key: string;
  /** The name of a match. */
  readonly name?: string;
}

type Group = Pick<ReportRow, "key" | "name">;

/** A multiple belongs to no single match. No ref has a blank, so this key is no match's. */
const MULTIPLES: Group = { key: "all multiples", name: "Multiples" };

/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;

/** Returns the newest deleted segment if the report would end before it. There is no such report. */
export function deletedForReport(
  { archive }: Book,
  { index, to = "9999", timeZone }: Omit<ReportQuery, "by">,
): Segment | undefined {
  const last = archive.segments[archive.forgotten - 1];
  return last && (index < last.index || to < dateReader(timeZone)(last.at)) ? last : undefined;
}

/** While this holds, the first step of `sumLedger` reads every account. */
export function hasReservedRows(book: Book): boolean {
  return !stateOf.get(book)!.settlements.isEmpty;
}

/**
 * One row for each group that has ledger rows, in the order of their keys.
 *
 * A report by day counts back from the present balances, and so reads no row from before `from`. The book may apply
 * entries between its steps. The other reports read everything, and need a book that stands still.
 */
export function* sumLedger(book: Book, query: ReportQuery): Counting<ReportRow[]> {
  const { by, index, from = "", to = "9999" } = query;
  const state = stateOf.get(book)!;
  const dayOf = dateReader(query.timeZone);
  const isTooEarly = (at: number): boolean => by === "day" && dayOf(at) < from;
  const matchOf = remembered((id: GameId) => matchGroup(book, id));
  const groupOf = (account: number, day: string, game = 0): Group => {
    if (by === "match") return game === 0 ? MULTIPLES : matchOf(game as GameId);
    return { key: by === "day" ? day : state.accounts.nameOf(account) };
  };
  const rows = new Map<string, ReportRow>();
  const rowOf = (group: Group): ReportRow => {
    const row = rows.get(group.key) ?? { ...group, ...noFigures() };
    rows.set(group.key, row);
    return row;
  };
  // What the visited rows do not explain of the present levels was there before them.
  const ofBook = by === "day" ? levelsOfBook(book) : noLevels();
  const ofCustomer = remembered((userId: UserId) => levelsOf(book, userId));
  const active = new Set<string>();
  yield* visitMovements(state, isTooEarly, (posting, movement) => {
    addLevels(by === "customer" ? ofCustomer(state.accounts.nameOf(posting.account)) : ofBook, movement, -1);
    const day = dayOf(posting.at);
    if (posting.index > index || day > to || (by === "match" && !isBetting(movement.line))) return;
    const row = rowOf(groupOf(posting.account, day, posting.game));
    addToLevels(row, movement);
    if (day < from) return;
    addMovement(row, movement);
    active.add(row.key);
  });
  if (by === "match") return sorted(rows).filter(({ key }) => active.has(key));

  yield* visitPayments(state, isTooEarly, ({ account, kind, steps }) => {
    for (const [place, step] of steps.entries()) {
      const day = dayOf(step.at);
      if (step.index > index || day > to) break;
      const row = rowOf(groupOf(account, day));
      const more = waitingAfter(step) - waitingAfter(steps[place - 1]);
      if (kind === "deposit") row.requested += more;
      if (kind !== "withdrawal") continue;
      row.held += more;
      // The ledger has a withdrawal from its request on, and this report once it is paid.
      if (day >= from) row.withdrawals -= more;
    }
  });
  if (by === "day") return carryForward(ofBook, sorted(rows)).filter(({ key }) => key >= from);
  for (const userId of book.userIds()) {
    const before = ofCustomer(userId);
    if (before.amount !== 0 || before.opened !== 0) addToLevels(rowOf({ key: userId }), before);
  }
  return sorted(rows);
}

/** Leaves out the payments that were deleted, or archived too early to matter. None of those waits. */
function visitPayments(
  state: BookState,
  isTooEarly: (at: number) => boolean,
  visit: (payment: PaymentRecord) => void,
): Counting<void> {
  const { archive, payments } = state;
  let left = payments.count;
  const readNext = (): void => {
    const id = left--;
    const segment = payments.segmentOf(id);
    if (segment > 0 && (segment <= archive.forgotten || isTooEarly(archive.segment(segment).at))) return;
    visit(payments.get(id)!);
  };
  return inSteps(state, left, () => left, readNext);
}

function waitingAfter(step: PaymentStep | undefined): number {
  return step?.state === "requested" ? step.amount : 0;
}

function sorted(rows: ReadonlyMap<string, ReportRow>): ReportRow[] {
  const order = new Intl.Collator("en", { numeric: true });
  return [...rows.values()].toSorted((one, other) => order.compare(one.key, other.key));
}

function levelsOfBook(book: Book): Levels {
  if (!hasReservedRows(book)) {
    const { balances, debts, openStakes } = balancesNow(book);
    return { amount: balances, debt: debts, opened: openStakes };
  }
  const sum = noLevels();
  for (const userId of book.userIds()) addLevels(sum, levelsOf(book, userId), 1);
  return sum;
}

function levelsOf(book: Book, userId: UserId): Levels {
  const { balance = 0, openStake = 0 } = book.account(userId) ?? {};
  return { amount: balance, debt: Math.max(0, 0 - balance), opened: openStake };
}

function noLevels(): Levels {
  return { amount: 0, debt: 0, opened: 0 };
}

function addLevels(sum: Levels, { amount, debt, opened }: Readonly<Levels>, sign: 1 | -1): void {
  sum.amount += sign * amount;
  sum.debt += sign * debt;
  sum.opened += sign * opened;
}

function noFigures(): Figures {
  return Object.fromEntries(REPORT_FIGURES.map((name) => [name, 0])) as Figures;
}

function addMovement(figures: Figures, { line, amount, result }: Movement): void {
  if (isBetting(line)) figures.result -= amount;
  figures.settledResult += result;
  if (line === "stakes") {
    figures.bets += 1;
    figures.turnover -= amount;
  } else if (line === "creditsReversed") figures.credits += amount;
  else figures[line] += line === "withdrawals" || line === "chargebacks" ? -amount : amount;
}

/** One customer's debt does not lower what the house owes the others, so the two are kept apart. */
function addToLevels(figures: Figures, { amount, debt, opened }: Readonly<Levels>): void {
  figures.customerFunds += amount + debt;
  figures.debts += debt;
  figures.openStakes += opened;
}

/** Turns each day's change of these figures into their level at its end. */
function carryForward(before: Levels, days: ReportRow[]): ReportRow[] {
  const opening = noFigures();
  addToLevels(opening, before);
  for (const [place, day] of days.entries())
    for (const name of ["customerFunds", "debts", "requested", "held", "openStakes"] as const)
      day[name] += (days[place - 1] ?? opening)[name];
  return days;
}

function matchGroup(book: Book, id: GameId): Group {
  const game = unlessDeleted(() => book.game(id));
  const fixtureId = game?.fixtureId;
  const fixture = fixtureId === undefined ? undefined : unlessDeleted(() => book.fixture(fixtureId));
  return { key: fixture?.ref ?? `game ${id}`, name: fixture?.name ?? game?.question ?? "" };
}

/** Returns a function that gives a time's day as YYYY-MM-DD. */
export function dateReader(timeZone: string): (at: number) => string {
  // Swedish dates are written as in ISO 8601.
  const dates = new Intl.DateTimeFormat("sv", { timeZone });
  const dayOf = remembered((quarter: number) => dates.format(quarter * QUARTER_HOUR_MS));
  return (at) => dayOf(Math.floor(at / QUARTER_HOUR_MS));
}

function remembered<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}
