// Sliding sums over the ledger that say how much of a limit a user has used. Summing a busy user's rows for each bet
// would slow the whole book. Derived from the ledger: not part of the digest. Rows that were archived early count
// through archived-usage.ts.

import { BET } from "../../kernel/base/codes.ts";
import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import type { LimitKind, LimitWindow } from "../../kernel/base/rejections.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { dayOf } from "../results/count-result.ts";
import { ownBetsOn } from "../../kernel/settlement/own-bets.ts";
import type { PendingSettlements } from "../../kernel/settlement/pending-settlements.ts";
import { settlementsAffecting } from "../../kernel/settlement/unwritten-rows.ts";
import type { AccountsTable } from "../../kernel/accounts/accounts-table.ts";
import type { LedgerTable } from "../../kernel/ledger/ledger-table.ts";
import { ArchivedUsage } from "./archived-usage.ts";
import type { DayUse, Use } from "./day-sums.ts";
import { countsForLimits, type Stake, stakeBehind, stakeOfSingle, useOfRow } from "./limit-rows.ts";
import { LIMIT_WINDOWS, WINDOW_MS } from "./limit-windows.ts";

/** Rows that have left all windows are dropped in batches of this size. */
const STALE_MAX = 1_024;
/** An account's sums take more than a kilobyte of the heap, so only this many are kept. */
const ACCOUNTS_MAX = 100_000;

/** Sums of the rows from `head` on. They are big integers, because a month may pass 2^53 and all replicas must agree. */
interface Sums extends Record<LimitKind, bigint> {
  head: number;
  /** The stakes among these rows that went back. */
  returned: bigint;
}

/** A payout or refund, with its log time. */
export interface Gain {
  readonly at: number;
  readonly amount: number;
}

interface Usage {
  /** Ledger rows that count for some limit, oldest first. */
  rows: number[];
  /** The amounts of summary rows. The rows that they cover are not counted again. */
  readonly summaries: Map<number, number>;
  /** The stake rows of void bets, with their stakes. */
  readonly voids: Map<number, number>;
  /** The `base` of the newest pending settlement whose voids are in `voids`. */
  reviewed: number;
  /** The newest ledger row that was counted. */
  last: number;
  readonly windows: Readonly<Record<LimitWindow, Sums>>;
  /** With this, `rows` has only rows in memory. */
  readonly archived: ArchivedUsage | undefined;
}

export class LimitUsage {
  readonly #state: BookState;
  readonly #accounts: AccountsTable;
  readonly #ledger: LedgerTable;
  readonly #settlements: PendingSettlements;
  readonly #byAccount = new Map<number, Usage>();

  constructor(state: BookState) {
    const { accounts, ledger, settlements } = state;
    this.#state = state;
    this.#accounts = accounts;
    this.#ledger = ledger;
    this.#settlements = settlements;
  }

  /** Returns the sums for one question. A preview may ask about a later time, which must not move the book's own windows. */
  forTime(at: number): LimitUsage {
    if (at !== this.#state.at) return new LimitUsage(this.#state);
    if (this.#byAccount.size > ACCOUNTS_MAX) this.#byAccount.clear();
    return this;
  }

  /** The usage in the window that ends at `at`, at least 0. */
  used(account: number, limit: LimitKind, window: LimitWindow, at: number): number {
    return Math.max(0, Number(this.net(account, limit, window, at)));
  }

  /**
   * Amortized O(1): each ledger row enters a window once and leaves it once.
   *
   * @param at log time; it must never go back
   * @param owed gains from settlements that are not credited yet
   * @returns the usage in the window that ends at `at`; a loss is below 0 after wins
   */
  net(
    account: number,
    limit: LimitKind,
    window: LimitWindow,
    at: number,
    owed: readonly Gain[] = [],
  ): bigint {
    let usage = this.#byAccount.get(account);
    const hasDaySums = this.#state.daySums.cover(at);
    if (usage === undefined || (hasDaySums && usage.archived === undefined)) {
      const windows = { day: noSums(), week: noSums(), month: noSums() };
      const archived = hasDaySums ? new ArchivedUsage(this.#state, account) : undefined;
      usage = { rows: [], summaries: new Map(), voids: new Map(), reviewed: 0, last: 0, windows, archived };
      this.#byAccount.set(account, usage);
    }
    this.#addNewRows(usage, account, at);
    this.#dropOld(usage, at);
    if (!this.#settlements.isEmpty) this.#reviewPending(usage, account);
    let sum = usage.windows[window][limit];
    if (usage.archived !== undefined) sum += BigInt(usage.archived.total(window, at)[limit]);
    if (limit === "loss") {
      for (const gain of owed) if (gain.at > at - WINDOW_MS[window]) sum -= BigInt(gain.amount);
    }
    return sum;
  }

  /** How much of the stakes that `net` has just counted went back. O(1). */
  returned(account: number, window: LimitWindow, at: number): number {
    const { archived, windows } = this.#byAccount.get(account) as Usage;
    return Number(windows[window].returned) + (archived?.total(window, at).returned ?? 0);
  }

  /** The single rows that `net` has just counted, oldest first. */
  *rowsIn(account: number, window: LimitWindow): Generator<[at: number, use: Omit<DayUse, "worstLoss">]> {
    const usage = this.#byAccount.get(account) as Usage;
    for (let place = usage.windows[window].head; place < usage.rows.length; place++) {
      const row = usage.rows[place] as number;
      yield [this.#ledger.at.get(row), { ...this.#useOf(usage, row), returned: usage.voids.get(row) ?? 0 }];
    }
  }

  /** The days that `net` has just counted, or undefined if the window does not begin among the sums by day. */
  daysIn(account: number, window: LimitWindow, at: number): Map<number, DayUse> | undefined {
    const { archived } = this.#byAccount.get(account) as Usage;
    return archived?.reaches(window, at) === true ? archived.days(dayOf(at - WINDOW_MS[window])) : undefined;
  }

  /** Call it when one of the account's rows moves to the sums by day. */
  forget(account: number): void {
    this.#byAccount.delete(account);
  }

  /** Forgets the sums that still count rows which leave memory. They are made again on demand. */
  dropUpTo(last: number): void {
    for (const [account, { rows, windows }] of this.#byAccount) {
      if ((rows[windows.month.head] ?? 0) <= last) this.#byAccount.delete(account);
    }
  }

  /** Looks once at the account's bets in each pending settlement that has voids. Their rows may not be written yet. */
  #reviewPending(usage: Usage, account: number): void {
    const state = this.#state;
    const { reviewed } = usage;
    usage.reviewed = this.#settlements.list.at(-1)?.base ?? reviewed;
    if (usage.reviewed === reviewed) return;
    for (const { base, game, effects } of settlementsAffecting(state, account)) {
      if (base <= reviewed) continue;
      const hasVoids = effects.some(
        (effect) => effect?.before.status === BET.void || effect?.after.status === BET.void,
      );
      if (!hasVoids) continue;
      const newest = this.#accounts.lastPosting.get(account);
      for (const bet of ownBetsOn(state, account, game, state.order.firstOf(game), newest))
        this.#noteStake(usage, stakeOfSingle(state, bet));
    }
  }

  #noteStake(usage: Usage, stake: Stake | undefined): void {
    if (stake === undefined) return;
    if (stake.row <= this.#state.archive.floor.ledger) usage.archived?.noteStake(stake);
    this.#setReturned(usage, stake.row, stake.returned);
  }

  /** Sets how much of a stake row went back. */
  #setReturned({ rows, voids, windows }: Usage, row: number, amount: number): void {
    // A stake that was too old when the sums caught up is not among the rows, so nothing would take it out again.
    if (rows[countWhile(rows.length, (place) => (rows[place] as number) < row)] !== row) return;
    const more = BigInt(amount - (voids.get(row) ?? 0));
    for (const window of LIMIT_WINDOWS) {
      const sums = windows[window];
      if (row < (rows[sums.head] ?? Number.POSITIVE_INFINITY)) continue;
      sums.returned += more;
      if (window === "month") voids.set(row, amount);
    }
  }

  #addNewRows(usage: Usage, account: number, at: number): void {
    const { cause, previous } = this.#ledger;
    const newest = this.#accounts.lastPosting.get(account);
    const oldest = at - WINDOW_MS.month;
    const fresh: number[] = [];
    const floor = usage.archived === undefined ? 0 : this.#state.archive.floor.ledger;
    for (let row = newest; row !== usage.last && row > floor; row = previous.get(row)) {
      if (!this.#ledger.isNewerThan(row, oldest)) break;
      const isSummary = this.#settlements.isSummaryRow(account, row);
      if (isSummary) usage.summaries.set(row, this.#ledger.amountOf(row));
      if (isSummary || countsForLimits(cause.get(row))) fresh.push(row);
    }
    usage.last = newest;
    for (const row of fresh.reverse()) {
      usage.rows.push(row);
      for (const window of LIMIT_WINDOWS) this.#count(usage, window, row, 1);
      this.#noteStake(usage, stakeBehind(this.#state, row));
    }
  }

  #dropOld(usage: Usage, at: number): void {
    const { rows, windows } = usage;
    for (const window of LIMIT_WINDOWS) {
      const sums = windows[window];
      const after = at - WINDOW_MS[window];
      for (let row = rows[sums.head]; row !== undefined; row = rows[sums.head]) {
        if (this.#ledger.at.get(row) > after) break;
        this.#count(usage, window, row, -1);
        sums.head++;
        if (window !== "month") continue;
        usage.summaries.delete(row);
        usage.voids.delete(row);
      }
    }
    const stale = windows.month.head;
    if (stale <= STALE_MAX || stale * 2 < rows.length) return;
    usage.rows = rows.slice(stale);
    for (const window of LIMIT_WINDOWS) windows[window].head -= stale;
  }

  #count(usage: Usage, window: LimitWindow, row: number, sign: 1 | -1): void {
    const sums = usage.windows[window];
    const { deposit, stake, loss } = this.#useOf(usage, row);
    const returned = usage.voids.get(row);
    if (deposit !== 0) sums.deposit += BigInt(sign * deposit);
    if (stake !== 0) sums.stake += BigInt(sign * stake);
    if (loss !== 0) sums.loss += BigInt(sign * loss);
    if (returned !== undefined) sums.returned += BigInt(sign * returned);
  }

  #useOf({ summaries }: Usage, row: number): Use {
    return useOfRow(this.#state, row, summaries.get(row) ?? this.#ledger.amountOf(row));
  }
}

function noSums(): Sums {
  return { head: 0, deposit: 0n, stake: 0n, loss: 0n, returned: 0n };
}
