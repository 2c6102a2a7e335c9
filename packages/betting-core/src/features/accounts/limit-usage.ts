// Sliding sums over the ledger that say how much of a limit a user has used. Summing a busy user's rows for each bet
// would slow the whole book. Derived from the ledger: not part of the digest.

import { BET, CAUSE, multipleCauseOf } from "../../base/codes.ts";
import type { LimitKind, LimitWindow } from "../../base/rejections.ts";
import type { BookState } from "../../state/book-state.ts";
import type { PendingSettlements } from "../../state/settlements/pending-settlements.ts";
import type { AccountsTable } from "../../state/tables/accounts-table.ts";
import type { LedgerTable } from "../../state/tables/ledger-table.ts";
import { betStatusOf } from "../../state/views/bet-view.ts";
import { LIMIT_WINDOWS, WINDOW_MS } from "./limit-windows.ts";

/** Rows that have left all windows are dropped in batches of this size. */
const STALE_MAX = 1_024;

/** Sums of the rows from `head` on. They are big integers, because a month may pass 2^53 and all replicas must agree. */
interface Sums extends Record<LimitKind, bigint> {
  head: number;
  /** The stakes of void bets, as of the time when the audit log had `audited` rows. Every void adds a row there. */
  returned: bigint;
  audited: number;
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
  /** The newest ledger row that was counted. */
  last: number;
  readonly windows: Readonly<Record<LimitWindow, Sums>>;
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

  /**
   * Amortized O(1): each ledger row enters a window once and leaves it once.
   *
   * @param at log time; it must never go back
   * @param owed gains from settlements that are not credited yet
   * @returns the usage in the window that ends at `at`, at least 0
   */
  used(
    account: number,
    limit: LimitKind,
    window: LimitWindow,
    at: number,
    owed: readonly Gain[] = [],
  ): number {
    let usage = this.#byAccount.get(account);
    if (usage === undefined) {
      const windows = { day: noSums(), week: noSums(), month: noSums() };
      usage = { rows: [], summaries: new Map(), last: 0, windows };
      this.#byAccount.set(account, usage);
    }
    this.#addNewRows(usage, account, at);
    this.#dropOld(usage, at);
    let sum = usage.windows[window][limit];
    if (limit === "loss") {
      for (const gain of owed) if (gain.at > at - WINDOW_MS[window]) sum -= BigInt(gain.amount);
    }
    return sum > 0n ? Number(sum) : 0;
  }

  /** How much of the stakes that `used` has just counted went back. Looks at the window once after each audited action. */
  returned(account: number, window: LimitWindow): number {
    const { rows, windows } = this.#byAccount.get(account) as Usage;
    const sums = windows[window];
    if (sums.audited !== this.#state.audit.count) {
      sums.audited = this.#state.audit.count;
      sums.returned = rows.slice(sums.head).reduce((sum, row) => sum + this.#voidStakeOf(row), 0n);
    }
    return Number(sums.returned);
  }

  /** Makes `returned` look again. A tick voids multiples without a row in the audit log. */
  forgetReturned(account: number): void {
    for (const sums of Object.values(this.#byAccount.get(account)?.windows ?? {})) sums.audited = -1;
  }

  /** Forgets the sums that still count rows which leave memory. They are made again on demand. */
  dropUpTo(last: number): void {
    for (const [account, { rows, windows }] of this.#byAccount) {
      if ((rows[windows.month.head] ?? 0) <= last) this.#byAccount.delete(account);
    }
  }

  #voidStakeOf(row: number): bigint {
    if (this.#ledger.cause.get(row) === CAUSE.multipleStake) {
      const multiple = this.#state.multiples.get(this.#ledger.reference.get(row));
      return multiple?.status === "void" ? BigInt(multiple.cost) : 0n;
    }
    if (this.#ledger.cause.get(row) !== CAUSE.stake) return 0n;
    const bet = this.#ledger.reference.get(row);
    return betStatusOf(this.#state, bet) === BET.void ? BigInt(this.#state.bets.stake.get(bet)) : 0n;
  }

  #addNewRows(usage: Usage, account: number, at: number): void {
    const { cause, previous } = this.#ledger;
    const newest = this.#accounts.lastPosting.get(account);
    const oldest = at - WINDOW_MS.month;
    const fresh: number[] = [];
    for (let row = newest; row !== usage.last && row !== 0; row = previous.get(row)) {
      if (!this.#ledger.isNewerThan(row, oldest)) break;
      const isSummary = this.#settlements.isSummaryRow(account, row);
      if (isSummary) usage.summaries.set(row, this.#ledger.amountOf(row));
      if (isSummary || counts(cause.get(row))) fresh.push(row);
    }
    usage.last = newest;
    for (const row of fresh.reverse()) {
      usage.rows.push(row);
      for (const window of LIMIT_WINDOWS) this.#count(usage, window, row, 1n);
    }
  }

  #dropOld(usage: Usage, at: number): void {
    const { rows, windows } = usage;
    for (const window of LIMIT_WINDOWS) {
      const sums = windows[window];
      const after = at - WINDOW_MS[window];
      for (let row = rows[sums.head]; row !== undefined; row = rows[sums.head]) {
        if (this.#ledger.at.get(row) > after) break;
        this.#count(usage, window, row, -1n);
        sums.head++;
        if (window === "month") usage.summaries.delete(row);
      }
    }
    const stale = windows.month.head;
    if (stale <= STALE_MAX || stale * 2 < rows.length) return;
    usage.rows = rows.slice(stale);
    for (const window of LIMIT_WINDOWS) windows[window].head -= stale;
  }

  #count({ windows, summaries }: Usage, window: LimitWindow, row: number, sign: 1n | -1n): void {
    const sums = windows[window];
    const cause = this.#ledger.cause.get(row);
    // Signed as the user sees it: a stake is below 0, and so is a win that a resettlement takes back.
    const gained = sign * BigInt(summaries.get(row) ?? this.#ledger.amountOf(row));
    if (cause === CAUSE.deposit) {
      sums.deposit += gained;
      return;
    }
    if (cause === CAUSE.stake || cause === CAUSE.multipleStake) sums.stake -= gained;
    sums.loss -= gained;
    if (sums.audited === this.#state.audit.count) sums.returned += sign * this.#voidStakeOf(row);
  }
}

function noSums(): Sums {
  return { head: 0, deposit: 0n, stake: 0n, loss: 0n, returned: 0n, audited: -1 };
}

function counts(cause: number): boolean {
  return (
    multipleCauseOf(cause) !== undefined ||
    cause === CAUSE.deposit ||
    cause === CAUSE.stake ||
    cause === CAUSE.payout ||
    cause === CAUSE.refund ||
    cause === CAUSE.adjustment
  );
}
