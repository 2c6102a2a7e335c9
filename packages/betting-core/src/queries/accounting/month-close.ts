// A month's close. The book stores nothing for it: a written row never changes, so the same month and log index always
// give the same figures. It counts back from the book's present balances, and so needs no row from before the month.

import type { BookState } from "../../all-features/book-state.ts";
import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { type Counting, inSteps } from "../in-steps.ts";
import { type Balances, balancesNow } from "./balances.ts";
import { amountsOf, deleted, entriesOfPayment, type JournalEntry } from "./journal-entry.ts";
import { movementOf } from "./movement.ts";
import { PaidWithdrawals } from "./paid-withdrawals.ts";
import { addAmounts, type Amounts, CLOSE_LINES, type CloseLine, noAmounts } from "./sheet.ts";

/** The log times with `from` ≤ time < `until`. Entries after `index` count as later than the month. */
export interface Month {
  readonly from: number;
  readonly until: number;
  readonly index?: number | undefined;
}

/** Its fields are complete once `count` has ended. */
export class MonthClose {
  readonly state: BookState;
  readonly opening: Balances;
  readonly lines = new Map<CloseLine, Amounts>(CLOSE_LINES.map((line) => [line, noAmounts()]));
  readonly closing: Balances;
  /** What the house has won on bets. */
  result = 0;
  /** The month's last entry that moved money, or 0. */
  index = 0;
  /** The log index that was asked for leaves out some of the month's movements. */
  isCutShort = false;
  /** The month has the ledger rows with `rowBefore` < row ≤ `lastRow`. */
  rowBefore: number;
  lastRow: number;
  readonly paid = new PaidWithdrawals();

  readonly #month: Month;
  /** The balances were taken after this entry. */
  readonly #begunAt: number;
  readonly #work: number;
  /** No row up to this one is in the month. */
  #floor: number;
  #payment: number;

  /**
   * Returns undefined while a settlement has reserved rows, because the balances are not exact then.
   *
   * @throws ArchiveError `ARCHIVE_FORGOTTEN` if some of the month was deleted
   */
  static begin(book: Book, month: Month): MonthClose | undefined {
    const state = stateOf.get(book)!;
    const { archive, settlements } = state;
    if (archive.forgotten > 0 && archive.segment(archive.forgotten).at >= month.from) throw deleted(state);
    return settlements.isEmpty ? new MonthClose(state, month, balancesNow(book)) : undefined;
  }

  private constructor(state: BookState, month: Month, now: Balances) {
    this.state = state;
    this.opening = { ...now };
    this.closing = { ...now };
    this.rowBefore = this.lastRow = state.ledger.count;
    this.#month = month;
    this.#begunAt = state.index;
    this.#floor = state.archive.segments.findLast(({ at }) => at < month.from)?.ledger ?? 0;
    this.#payment = state.payments.count;
    this.#work = this.#left();
  }

  get isCounted(): boolean {
    return this.#left() === 0;
  }

  /** @throws ArchiveError `ARCHIVE_FORGOTTEN` if a bet that was open in the month was deleted */
  *count(): Counting<void> {
    if (this.isCounted) return;
    yield* inSteps(
      this.state,
      this.#work,
      () => this.#left(),
      () => (this.#payment > 0 ? this.#passPayment() : this.#passRow()),
    );
  }

  #left(): number {
    return this.#payment + this.rowBefore - this.#floor;
  }

  #passPayment(): void {
    const { archive, payments } = this.state;
    const segment = payments.segmentOf(this.#payment);
    const hadEnded = segment > 0 && archive.segment(segment).at < this.#month.from;
    for (const entry of hadEnded ? [] : entriesOfPayment(this.state, this.#payment)) {
      if (entry.at < this.#month.from || entry.index > this.#begunAt) continue;
      if (this.#takeBack(entry, entry.line, entry, 0)) this.paid.add(entry.index, this.#payment);
    }
    this.#payment--;
  }

  #passRow(): void {
    const { state, rowBefore: row } = this;
    const posting = state.ledger.postingOf(row);
    if (posting !== undefined && posting.at < this.#month.from) {
      this.#floor = row;
      return;
    }
    if (posting !== undefined) {
      const movement = movementOf(state, row, posting);
      const amounts = amountsOf(state, posting, movement);
      if (this.#takeBack(posting, movement.line, amounts, movement.debt)) this.result += movement.result;
      else this.lastRow = row - 1;
    }
    this.rowBefore--;
  }

  /** Takes a movement out of the balances that came before it. @returns whether it belongs to the month */
  #takeBack(
    { at, index }: Pick<JournalEntry, "at" | "index">,
    line: CloseLine,
    amounts: Amounts,
    debt: number,
  ): boolean {
    const { until, index: last = index } = this.#month;
    addAmounts(this.opening, amounts, -1);
    this.opening.debts -= debt;
    if (at < until && index <= last) {
      addAmounts(this.lines.get(line)!, amounts, 1);
      this.index = Math.max(this.index, index);
      return true;
    }
    addAmounts(this.closing, amounts, -1);
    this.closing.debts -= debt;
    this.isCutShort ||= at < until;
    return false;
  }
}
