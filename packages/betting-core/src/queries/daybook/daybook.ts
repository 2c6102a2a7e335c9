// The ledger's sums by day and by customer. All reports read them.
//
// One function, `movementOf`, classifies a ledger row for all reports. A month's close counts back from current
// balances, so it stores nothing, and survives the deletion of old years. A node caches the sums for one release,
// history and time zone. Each request does a bounded part of the work, and returns its progress.

import { ArchiveError } from "../../kernel/base/errors.ts";
import type { Book } from "../../book.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { firstRowOf } from "../../kernel/settlement/settlement.ts";
import { stateOf } from "../../all-features/state-of.ts";
import { type Counting, inSteps } from "../in-steps.ts";
import { AccountSums } from "./account-sums.ts";
import { type Day, resumedDay, savedDay } from "./day.ts";
import { addFigures, addUnder, type Figures, figuresOf, noFigures } from "./figures.ts";
import { sourceOf } from "./groups.ts";

/** The sums by customer of this many periods are kept. Each takes about 10 MB for 100 000 customers. */
const PERIODS_MAX = 4;

/**
 * A written row never changes, and a correction is a new row. So the sums need each row only once: they cover one
 * stretch of the ledger, which grows forward with the book, and back as far as somebody asks. They are no part of the
 * replicated state, and cost a bet nothing.
 */
export class Daybook {
  readonly state: BookState;
  readonly dayOf: (at: number) => number;
  readonly days: Map<number, Day> = new Map();
  /** By account. They are complete once all days are covered. */
  readonly lifetimes: AccountSums = new AccountSums();
  /** The work that this object has done. Rows of saved sums are no part of it. */
  rowsRead = 0;

  /** The rows with `#low` < row ≤ `#high` are counted. */
  #low: number;
  #high: number;
  /** The day of the oldest row that was read. All later days are complete. */
  #lowDay = Number.POSITIVE_INFINITY;
  /** The period that was asked for last comes last. */
  readonly #periods = new Map<string, { next: number; readonly sums: AccountSums }>();

  /** @param dayOf gives a time's day in the book's time zone, counted from 1970-01-01 */
  constructor(book: Book, dayOf: (at: number) => number) {
    this.state = stateOf.get(book)!;
    this.dayOf = dayOf;
    this.#low = this.#high = this.#lastWritten();
  }

  /** Counts all rows from that day on. */
  *cover(from: number): Counting<void> {
    const { archive } = this.state;
    const last = this.#lastWritten();
    const older = archive.segments.findLast(
      ({ at, number }) => number <= archive.forgotten || this.dayOf(at) < from,
    );
    const floor = older?.ledger ?? 0;
    const lacksOlder = (): boolean => this.#low > floor && this.#lowDay >= from;
    const left = (): number => Math.max(0, last - this.#high) + (lacksOlder() ? this.#low - floor : 0);
    yield* this.#inSteps(last - Math.min(floor, this.#high), left, () => {
      const isNewer = this.#high < last;
      this.#read(isNewer ? this.#high + 1 : this.#low, this.#count);
      if (isNewer) this.#high++;
      else this.#low--;
    });
  }

  /** The covered days with `from` ≤ day ≤ `to` that have figures. */
  daysIn(from: number, to: number): [number, Day][] {
    return [...this.days].filter(([day]) => day >= from && day <= to).sort(([one], [other]) => one - other);
  }

  /** Sums covered days by account. It reads their rows again, because a sum for each day and customer would fill the memory. */
  *byAccount(from: number, to: number): Counting<AccountSums> {
    const days = this.daysIn(from, to);
    if (days.length === 0) return new AccountSums();
    const [first, end] = [days[0]![1].firstRow, days.at(-1)![1].lastRow + 1];
    const name = `${first} ${to}`;
    const period = this.#periods.get(name) ?? { next: first, sums: new AccountSums() };
    this.#periods.delete(name);
    this.#periods.set(name, period);
    if (this.#periods.size > PERIODS_MAX) this.#periods.delete(this.#periods.keys().next().value!);
    yield* this.#inSteps(
      end - first,
      () => end - period.next,
      () => {
        this.#read(period.next, (_row, { account, at }, figures) => period.sums.add(account, at, figures));
        period.next++;
      },
    );
    return period.sums;
  }

  /** Copies all sums into lists of numbers. Nothing may be counted until that is done. */
  *save(): Counting<Float64Array[]> {
    // The saved stretch ends at its last row with figures, because a later row may be reserved and never written.
    const high = [...this.days.values()].reduce((last, { lastRow }) => Math.max(last, lastRow), this.#low);
    const head = Float64Array.of(this.#low, high, this.#lowDay, this.days.size, ...this.#markOf(high));
    const lists = [head, this.lifetimes.save()];
    for (const [date, day] of this.days) {
      yield 1;
      lists.push(savedDay(date, day));
    }
    for (const [name, { next, sums }] of this.#periods) {
      yield 1;
      lists.push(Float64Array.of(next, ...name.split(" ").map(Number)), sums.save());
    }
    return lists;
  }

  /**
   * Takes saved sums into a daybook that has counted nothing, unless this ledger lacks the row at which they end. The
   * caller must know that they were counted in this book, and with the same days.
   */
  *resume([head, lifetimes, ...lists]: readonly Float64Array[]): Counting<void> {
    const [low = 0, high = 0, lowDay = 0, days = 0, ...mark] = head!;
    if (high > this.#lastWritten() || mark.length === 0 || this.#markOf(high).join() !== mark.join()) return;
    [this.#low, this.#high, this.#lowDay] = [low, high, lowDay];
    this.lifetimes.resume(lifetimes!);
    for (const day of lists.slice(0, days)) {
      yield 1;
      this.days.set(...resumedDay(day));
    }
    for (let at = days; at < lists.length; at += 2) {
      yield 1;
      const [next = 0, ...name] = lists[at]!;
      this.#periods.set(name.join(" "), { next, sums: new AccountSums().resume(lists[at + 1]!) });
    }
  }

  /** What tells a row from that of any other history. It is empty if the row cannot be read. */
  #markOf(row: number): number[] {
    try {
      const posting = this.state.ledger.postingOf(row);
      return posting === undefined ? [] : [posting.index, posting.at, posting.account, posting.balance];
    } catch (error) {
      if (error instanceof ArchiveError) return [];
      throw error;
    }
  }

  /** A large settlement can take a minute or two to write its rows, and the figures wait for it. */
  #lastWritten(): number {
    const [pending] = this.state.settlements.list;
    return pending === undefined ? this.state.ledger.count : firstRowOf(pending, pending.done + 1) - 1;
  }

  #inSteps(rows: number, left: () => number, readNext: () => void): Counting<void> {
    return inSteps(this.state, rows, left, () => {
      readNext();
      this.rowsRead++;
    });
  }

  /** Visits a row that has figures. A row about a bet that an operator has deleted has none. */
  #read(row: number, visit: (row: number, posting: Posting, figures: Figures) => void): void {
    try {
      const posting = this.state.ledger.postingOf(row);
      const figures = posting && figuresOf(this.state, row, posting);
      if (figures !== undefined) visit(row, posting!, figures);
    } catch (error) {
      if (!(error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN")) throw error;
    }
  }

  readonly #count = (row: number, posting: Posting, figures: Figures): void => {
    // This can throw for a missing file, so it comes before any sum changes.
    const source = sourceOf(this.state, posting);
    const { account, at } = posting;
    const date = this.dayOf(at);
    this.#lowDay = Math.min(this.#lowDay, date);

    if (!this.days.has(date))
      this.days.set(date, {
        total: noFigures(),
        bySource: new Map(),
        customers: 0,
        firstRow: row,
        lastRow: row,
      });
    const day = this.days.get(date)!;
    day.firstRow = Math.min(day.firstRow, row);
    day.lastRow = Math.max(day.lastRow, row);
    addFigures(day.total, figures);
    if (source !== undefined) addUnder(day.bySource, source, figures);

    // The stretch grows only at its ends, so a new bet is next to the customer's first or last one.
    const { lifetimes } = this;
    const last = lifetimes.lastBetAt(account);
    const nearest = at >= last ? last : lifetimes.firstBetAt(account);
    if (figures.bets > 0 && this.dayOf(nearest) !== date) day.customers++;
    lifetimes.add(account, at, figures);
  };
}
