// Sliding sums over the ledger that say how much of a limit a user has used. Summing a busy user's rows for each bet
// would slow the whole book. Derived from the ledger: not part of the digest.

import { BET, CAUSE, multipleCauseOf } from "../../base/codes.ts";
import { countWhile } from "../../base/numbers/count-while.ts";
import type { LimitKind, LimitWindow } from "../../base/rejections.ts";
import type { BookState } from "../../state/book-state.ts";
import { unsoldOf } from "../../state/due/unsold.ts";
import { standingStakeOf } from "../../state/payouts/standing.ts";
import { ownBetsOn } from "../../state/settlements/own-bets.ts";
import type { PendingSettlements } from "../../state/settlements/pending-settlements.ts";
import { settlementsAffecting } from "../../state/settlements/unwritten-rows.ts";
import type { AccountsTable } from "../../state/tables/accounts-table.ts";
import type { LedgerTable } from "../../state/tables/ledger-table.ts";
import { betStatusOf } from "../../state/views/bet-view.ts";
import { LIMIT_WINDOWS, WINDOW_MS } from "./limit-windows.ts";

/** Rows that have left all windows are dropped in batches of this size. */
const STALE_MAX = 1_024;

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
}

const CHANGES_VOID: ReadonlySet<number> = new Set([CAUSE.refund, CAUSE.adjustment, CAUSE.saleUndone]);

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
    if (usage === undefined) {
      const windows = { day: noSums(), week: noSums(), month: noSums() };
      usage = { rows: [], summaries: new Map(), voids: new Map(), reviewed: 0, last: 0, windows };
      this.#byAccount.set(account, usage);
    }
    this.#addNewRows(usage, account, at);
    this.#dropOld(usage, at);
    if (!this.#settlements.isEmpty) this.#reviewPending(usage, account);
    let sum = usage.windows[window][limit];
    if (limit === "loss") {
      for (const gain of owed) if (gain.at > at - WINDOW_MS[window]) sum -= BigInt(gain.amount);
    }
    return sum;
  }

  /** How much of the stakes that `net` has just counted went back. O(1). */
  returned(account: number, window: LimitWindow): number {
    return Number((this.#byAccount.get(account) as Usage).windows[window].returned);
  }

  /** Call it when a multiple becomes void, or stops being void. @param amount its cost, or 0 */
  noteReturned(account: number, stakeRow: number, amount: number): void {
    const usage = this.#byAccount.get(account);
    if (usage !== undefined && stakeRow <= usage.last) this.#setReturned(usage, stakeRow, amount);
  }

  /** Forgets the sums that still count rows which leave memory. They are made again on demand. */
  dropUpTo(last: number): void {
    for (const [account, { rows, windows }] of this.#byAccount) {
      if ((rows[windows.month.head] ?? 0) <= last) this.#byAccount.delete(account);
    }
  }

  /** A correction's stake is that of the bet which it replaces, and counts at that bet's time. */
  #isCorrection(stakeRow: number): boolean {
    const bet = this.#ledger.reference.get(stakeRow);
    return this.#state.departures.originalOf(bet) !== bet;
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
        this.#reviewBet(usage, bet);
    }
  }

  /** Notes whether the bet is void now. */
  #reviewBet(usage: Usage, bet: number): void {
    const { archive, at, bets, departures } = this.#state;
    // Archived bets are older than every window, so no file is read. Only an archive for tests takes younger ones.
    const tooOld = archive.floor.at > at - WINDOW_MS.month ? 0 : archive.floor.bets;
    const original = bet > tooOld ? departures.originalOf(bet) : 0;
    if (original <= tooOld) return;
    const newest = departures.successorOf(original);
    const isVoid = betStatusOf(this.#state, newest) === BET.void;
    // A void bet has no stake standing, and one that a result has voided has what was not sold.
    const returned = isVoid ? standingStakeOf(this.#state, newest) || bets.stake.get(newest) : 0;
    this.#setReturned(usage, bets.posting.get(original), returned);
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
      const multiple =
        cause.get(row) === CAUSE.multipleStake
          ? this.#state.multiples.held(this.#ledger.reference.get(row))
          : undefined;
      if (multiple?.status === "void") this.#setReturned(usage, row, unsoldOf(multiple).cost);
      // A bet that becomes void, or stops being void, gets such a row.
      if (CHANGES_VOID.has(cause.get(row))) this.#reviewBet(usage, this.#ledger.reference.get(row));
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

  #count({ windows, summaries, voids }: Usage, window: LimitWindow, row: number, sign: 1n | -1n): void {
    const sums = windows[window];
    const cause = this.#ledger.cause.get(row);
    // Signed as the user sees it: a stake is below 0, and so is a win that a resettlement takes back.
    const gained = sign * BigInt(summaries.get(row) ?? this.#ledger.amountOf(row));
    if (cause === CAUSE.deposit) {
      sums.deposit += gained;
      return;
    }
    if (cause === CAUSE.multipleStake || (cause === CAUSE.stake && !this.#isCorrection(row)))
      sums.stake -= gained;
    sums.loss -= gained;
    sums.returned += sign * BigInt(voids.get(row) ?? 0);
  }
}

function noSums(): Sums {
  return { head: 0, deposit: 0n, stake: 0n, loss: 0n, returned: 0n };
}

function counts(cause: number): boolean {
  return (
    multipleCauseOf(cause) !== undefined ||
    cause === CAUSE.deposit ||
    cause === CAUSE.stake ||
    cause === CAUSE.payout ||
    cause === CAUSE.refund ||
    cause === CAUSE.saleUndone ||
    cause === CAUSE.adjustment
  );
}
