// Settlements whose ledger rows are not all written yet, oldest first.
//
// A result moves the totals at once, because the alternatives are worse. If each entry settled a slice of the bets,
// customers would see some bets paid while others on the same market are open. A worker thread could compute the rows,
// but the main thread would still stall to insert them. If there were no rows, every statement would have to recompute
// them. And a stored position for each account in each market would take as much memory as the bets.

import { eachRow, type Steps } from "../base/steps.ts";
import { LARGE, noObjectsYet } from "../base/will-change.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import { countWhile } from "../base/numbers/count-while.ts";
import { TAG } from "../base/tags.ts";
import type { UnixMillis } from "../base/units.ts";
import { resultNumber } from "../games/game-result.ts";
import type { Statement } from "../ledger/statement.ts";
import type { KernelState } from "../state.ts";
import { GIVE_WAY_MS, paceOf, type Step } from "./pace.ts";
import { ReadySums } from "./ready-sums.ts";
import { SummaryRows } from "./summary-rows.ts";
import type { SettlementSums } from "./settlement-sums.ts";
import {
  type Effect,
  effectsOf,
  firstRowOf,
  lastRowOf,
  type OwedRow,
  type Settlement,
} from "./settlement.ts";

/** A snapshot stores this much of a pending settlement. The restore derives the rest. */
export interface StoredSettlement extends Settlement {
  /** How many of the game's bets are processed, oldest first. */
  readonly done: number;
}

export interface PendingSettlement extends Settlement {
  done: number;
  /** What the settlement does to the bets on each outcome, by position. */
  readonly effects: readonly (Effect | undefined)[];
  /** Maps each account that was credited early to its summary row: see write-rows.ts. It is derived from the ledger. */
  readonly credited: SummaryRows;
  /** Sums by account, for a large game, and for any game while many settlements are pending. */
  sums: SettlementSums | undefined;
}

/** The sum of the rows that a pending settlement still owes to an account. */
export interface Owed {
  readonly settlement: PendingSettlement;
  readonly gain: number;
  /** How much leaves the account's open stake. */
  readonly released: number;
  readonly last: OwedRow;
}

/** An account, including all pending settlements. */
export interface AccountNow {
  readonly balance: number;
  readonly openStake: number;
  /** The account's newest ledger row, written or reserved. */
  readonly seq: number;
  /** What each pending settlement owes to the account, oldest settlement first. */
  readonly owed: readonly Owed[];
  /** The account's newest written row at the time when `owed` was computed. */
  readonly written: number;
}

/** The sums of a game with so many bets take memory for every account of the book. */
const SWEPT_BETS_MIN = 65_536;
/** With so many pending settlements, a walk along a customer's ledger misses the CPU's cache at every bet. */
const BACKLOG_MIN = 64;
/**
 * One entry adds this many bets to the sums, in about 0.3 ms. A replica that catches up applies many entries in a row.
 */
const SWEPT_BETS_PER_ENTRY = 4_096;

/**
 * The queue of settlements whose ledger rows are reserved but not all written.
 *
 * A result must not take longer for a million bets than for ten. So its entry only reserves rows and joins this queue.
 * Later entries write the rows (write-rows.ts), and readers add what is still owed (unwritten-rows.ts).
 *
 * - The list is in the order of the reserved rows. Only the first settlement is processed, oldest bet first.
 * - The pace (pace.ts) depends only on the log, so every replica has written the same rows after the same entry.
 * - `counters.owed` is the sum of the gains that are not yet in an account's stored balance.
 * - `credit` must run before anything else posts to an account, or its rows would be out of order.
 * - Snapshot and digest have each `StoredSettlement` and `since`. Effects, sums and caches are derived.
 */
export class PendingSettlements {
  readonly list: PendingSettlement[] = noObjectsYet();
  /** Caches each account's totals while settlements are pending. Writing owed rows does not change these totals. */
  readonly known = new Map<number, AccountNow>();
  /** Where the last page of a statement ended. The next page continues from there, unless an entry came between. */
  lastPage: { readonly place: string; readonly statement: Statement } | undefined;
  /** Says from which size a game's settlement is summed by account, and how fast. Only tests change it. */
  sweeps: { readonly betsMin: number; readonly betsPerEntry: number } = {
    betsMin: SWEPT_BETS_MIN,
    betsPerEntry: SWEPT_BETS_PER_ENTRY,
  };
  /** From so many pending settlements on, small games are swept too, and found by their bettors. Only tests change it. */
  backlogMin: number = BACKLOG_MIN;
  /** The sweep of small games has passed so many settlements of the list. */
  swept = 0;
  /** Says how many bets an entry processes. Only tests change it. */
  pace: (step: Step) => number = paceOf;
  /** The log time from which settling earns work. It lies ahead after a bet, and is 0 while nothing is pending. */
  #since = LARGE;
  #settles = false;
  readonly #byGame = new Map<number, PendingSettlement[]>();
  #oldestBet = Number.POSITIVE_INFINITY;

  /** `#since` has held a large number by now, for the reason that will-change.ts gives. */
  constructor() {
    this.#rest();
  }

  get isEmpty(): boolean {
    return this.list.length === 0;
  }

  get since(): number {
    return this.#since;
  }

  /** No pending settlement has an older bet than this one. */
  get oldestBet(): number {
    return this.#oldestBet;
  }

  add(state: KernelState, settlement: Settlement): void {
    if (this.isEmpty) this.#since = settlement.at;
    this.#settles = true;
    const effects = effectsOf(state, settlement);
    const sums = ReadySums.for(state, settlement, effects);
    this.#append(state, { ...settlement, done: 0, effects, credited: new SummaryRows(), sums });
    // A withdrawal leaves the game's other bets open.
    if (settlement.after.type !== "withdrawn") state.bettorSums.forget(settlement.game);
    this.known.clear();
  }

  #append({ order }: KernelState, settlement: PendingSettlement): void {
    const { game } = settlement;
    this.list.push(settlement);
    this.#byGame.set(game, [...(this.#byGame.get(game) ?? []), settlement]);
    this.#oldestBet = Math.min(this.#oldestBet, order.firstOf(game));
  }

  /** How many bets the current entry must process. */
  take(at: UnixMillis, isTick: boolean, givesWay: boolean): number {
    const elapsedMs = Math.max(0, at - this.#since);
    const count = this.pace({ isTick, givesWay, settles: this.#settles, elapsedMs });
    this.#settles = false;
    this.#since = givesWay ? at + GIVE_WAY_MS : Math.max(at, this.#since);
    return count;
  }

  /** Removes the oldest settlement once it is written. */
  finishFirst(): void {
    const { game } = this.list.shift() as PendingSettlement;
    const ofGame = this.#byGame.get(game) as PendingSettlement[];
    ofGame.shift();
    if (ofGame.length === 0) this.#byGame.delete(game);
    this.swept = Math.max(0, this.swept - 1);
    if (this.isEmpty) this.#rest();
  }

  #rest(): void {
    this.known.clear();
    this.lastPage = undefined;
    this.#oldestBet = Number.POSITIVE_INFINITY;
    this.#since = 0;
  }

  /** Whether `credit` wrote this row early, with the account's whole gain from one settlement. */
  isSummaryRow(account: number, row: number): boolean {
    return this.ofRow(row)?.credited.get(account) === row;
  }

  /** The settlement that has reserved a row. */
  ofRow(row: number): PendingSettlement | undefined {
    const settlement = this.list[this.#countUpTo(row - 1)];
    return settlement !== undefined && row > settlement.base ? settlement : undefined;
  }

  /** The settlements that have reserved rows after this one. */
  after(row: number): PendingSettlement[] {
    return this.list.slice(this.#countUpTo(row));
  }

  countAfter(row: number): number {
    return this.list.length - this.#countUpTo(row);
  }

  /** Those of `after` that settle one of these games. */
  ofGamesAfter(games: ReadonlySet<number>, row: number): PendingSettlement[] {
    const found = [...games].flatMap((game) => this.#byGame.get(game) ?? []);
    return found.filter((each) => lastRowOf(each) > row).sort((one, other) => one.base - other.base);
  }

  #countUpTo(row: number): number {
    return countWhile(this.list.length, (place) => lastRowOf(this.list[place] as Settlement) <= row);
  }

  stored(): StoredSettlement[] {
    return this.list.map(({ effects: _, credited: __, sums: ___, ...stored }) => stored);
  }

  /**
   * Rebuilds the queue from a snapshot.
   *
   * @param state must have its games and ledger restored already
   * @param since 0 if the snapshot does not store it
   */
  *restore(state: KernelState, list: readonly StoredSettlement[], since: number): Steps {
    const { ledger } = state;
    this.#since = since;
    for (const stored of list) {
      const credited = new SummaryRows();
      // Rows beyond the cursor are summary rows of accounts that were credited early.
      yield* eachRow(firstRowOf(stored, stored.done + 1), lastRowOf(stored), (row) => {
        if (ledger.has(row)) credited.set(ledger.account.get(row), row);
      });
      this.#append(state, { ...stored, effects: effectsOf(state, stored), credited, sums: undefined });
    }
  }

  hash(hasher: Hasher): Hasher {
    hasher.start(TAG.pending).word(this.list.length);
    for (const { game, index, at, before, after, base, bets, done } of this.list) {
      hasher.word(game).integer(index).integer(at).word(base).word(bets).word(done);
      for (const number of [resultNumber(before), resultNumber(after)]) {
        hasher.word(number);
        if (number >= 0x1_0000_0000) hasher.word(Math.floor(number / 0x1_0000_0000));
      }
    }
    // Snapshots up to format 8 do not store `since`, so 0 must not change the hash.
    if (this.#since > 0) hasher.integer(this.#since);
    return hasher.finish();
  }
}
