// Idempotency records: which keys were used, for what, and how to find the first outcome again.

import { PLACE_BET, RESULT } from "../base/codes.ts";
import { HashIndex, type Match } from "../base/columns/hash-index.ts";
import type { Scatter } from "../base/columns/scatter.ts";
import { DigestSum } from "../base/hash/digest-sum.ts";
import type { Hasher } from "../base/hash/hasher.ts";
import type { ArchiveTable } from "../archive/archive-table.ts";
import { eachRow, type Steps } from "../base/steps.ts";
import { type BetsTable, requestIn, type RowVisitor } from "../bets/bets-table.ts";
import { DEAD, RequestRows } from "./request-rows.ts";

/** The key of an accepted bet is in the index as long as the bet's row is in memory. */
const BET = 0;
/** The key of an accepted command with its own ledger row never expires. The archive takes it over with that row. */
export const PERMANENT = 1;
/** The key of another accepted command lasts a day of log time. */
export const DAY = 2;
/** The key of a refused command, or of a feed's prices, lasts an hour of log time. */
export const HOUR = 3;
export type Lifetime = typeof PERMANENT | typeof DAY | typeof HOUR;

/** A slot says where a record is: row · 4 + lifetime. Bets are counted from 1, so 0 can mean "no record". */
export type Slot = number;

const HOUR_MS = 3_600_000;
/** How long a key lasts, indexed by its lifetime. */
export const LIFETIME_MS = [0, Number.POSITIVE_INFINITY, 24 * HOUR_MS, HOUR_MS] as const;
/** A tick is worth a log entry only when records are this long past their time: one entry drops many. */
const OVERDUE_MS = 60_000;
/** One tick drops at most this many records, which takes a few milliseconds. The next tick continues. */
const DROPPED_PER_TICK_MAX = 20_000;

/** What is known of an earlier request. */
export interface RequestRecord {
  readonly kind: number;
  readonly fingerprint: number;
  readonly reference: number;
  readonly expires: boolean;
  /** The next two are set only for records that expire. */
  readonly result: number;
  readonly index: number;
}

/**
 * Remembers the key of each request, so that a repeat gets the first answer and changes nothing.
 *
 * No answer is stored. A record has the request's hash and a reference, from which the answer is rebuilt. The record of
 * an accepted bet is in the bet's row. All others are in three queues, one for each lifetime.
 *
 * - `find` makes a request the current one. `record` and `recordBet` store that request, so they must follow it.
 * - A key has at most one live record. A record that is replaced stays in its queue as `DEAD`.
 * - Each queue is in the order of log time, so expired records are always at its front.
 * - `find` ignores an expired record before a tick drops it, unless its request still waits for a decision.
 * - The digest has the live rows of the queues. The index is private to the process, and a restore rebuilds it.
 */
export class RequestsTable implements Match {
  readonly permanent: RequestRows;
  readonly day: RequestRows;
  readonly hour: RequestRows;
  readonly digest = new DigestSum();
  readonly #bets: BetsTable;
  readonly #archive: ArchiveTable;
  readonly #byLifetime: readonly RequestRows[];
  readonly #index = new HashIndex();
  readonly #scatter: Scatter;
  /** The hash of the current request: see hash-request.ts. */
  low = 0;
  high = 0;
  fingerprint = 0;
  #scattered = 0;
  /** The record that `find` found, even if it has expired. */
  #found = 0;

  constructor(hasher: Hasher, scatter: Scatter, bets: BetsTable, archive: ArchiveTable) {
    this.#archive = archive;
    this.#scatter = scatter;
    this.#bets = bets;
    this.permanent = new RequestRows(hasher, false);
    this.day = new RequestRows(hasher, true);
    this.hour = new RequestRows(hasher, true);
    this.#byLifetime = [this.permanent, this.permanent, this.day, this.hour];
  }

  /** How many keys never expire, including those of bets. */
  get permanentCount(): number {
    return this.#bets.keyed + this.permanent.size;
  }

  /** Makes this the current request. @returns its record, or 0 if there is none or it has expired */
  find(low: number, high: number, fingerprint: number, at: number): Slot {
    this.low = low;
    this.high = high;
    this.fingerprint = fingerprint;
    this.#scattered = this.#scatter.of(low, high);
    const slot = this.#index.find(this.#scattered, this);
    this.#found = slot;
    const lifetime = slot & 3;
    if (slot === 0 || lifetime === BET || lifetime === PERMANENT) return slot;
    const { at: times, result } = this.#byLifetime[lifetime] as RequestRows;
    if (result.get(rowOf(slot)) === RESULT.waiting) return slot;
    return at < times.get(rowOf(slot)) + (LIFETIME_MS[lifetime] as number) ? slot : 0;
  }

  /** Part of `find`: compares all 64 bits, because index hashes can collide. */
  matches(slot: Slot): boolean {
    const row = rowOf(slot);
    if ((slot & 3) === BET) {
      // The key of a bet that has left memory stays in the index for a while.
      if (row < this.#bets.first && !this.#archive.hasKeyOf(row)) return false;
      const { low, high } = this.#bets.requestOf(row);
      return low === this.low && high === this.high;
    }
    const rows = this.#byLifetime[slot & 3] as RequestRows;
    return rows.hash0.get(row) === this.low && rows.hash1.get(row) === this.high;
  }

  /** The index hash of a request in this process. */
  scattered(low: number, high: number): number {
    return this.#scatter.of(low, high);
  }

  /** Prefetches the index slots of requests. */
  touch(scattered: Int32Array, count: number): void {
    this.#index.touch(scattered, count);
  }

  recordOf(slot: Slot): RequestRecord {
    const row = rowOf(slot);
    if ((slot & 3) === BET) return this.recordOfBet(row);
    const { expires, kind, fingerprint, reference, result, index } = this.#byLifetime[
      slot & 3
    ] as RequestRows;
    return {
      kind: kind.get(row),
      fingerprint: fingerprint.get(row),
      reference: reference.get(row),
      expires,
      result: expires ? result.get(row) : 0,
      index: expires ? index.get(row) : 0,
    };
  }

  /** When a record that expires was stored. */
  timeOf(slot: Slot): number {
    return (this.#byLifetime[slot & 3] as RequestRows).at.get(rowOf(slot));
  }

  /** Lets the record of the current request last a day from now, if it would last an hour. */
  keepForADay(slot: Slot, at: number): void {
    if ((slot & 3) !== HOUR) return;
    const { kind, fingerprint, reference, result, index } = this.recordOf(slot);
    this.fingerprint = fingerprint;
    this.record(DAY, kind, reference, result, index, at);
  }

  recordOfBet(bet: number): RequestRecord {
    const { fingerprint } = this.#bets.requestOf(bet);
    return { kind: PLACE_BET, fingerprint, reference: bet, expires: false, result: 0, index: 0 };
  }

  /** Forgets the keys of bets that leave memory. */
  forgetBets(list: (forget: RowVisitor) => void): void {
    this.#index.inBulk("remove", (take) => list(this.#keysTo(take)));
  }

  /** Drops the oldest permanent keys, which the archive has taken over. */
  dropPermanent(count: number): void {
    for (let left = count; left > 0; left--) {
      this.#forget(this.permanent.first * 4 + PERMANENT);
      this.permanent.dropFirst();
    }
  }

  /** Records that the current request placed this bet. */
  recordBet(bet: number): void {
    if (this.#found !== 0) this.#forget(this.#found);
    this.#index.insert(this.#scattered, bet * 4 + BET);
  }

  /** Records the outcome of the current request, and replaces its earlier record. */
  record(
    lifetime: Lifetime,
    kind: number,
    reference: number,
    result: number,
    index: number,
    at: number,
  ): void {
    if (this.#found !== 0) this.#forget(this.#found);
    const rows = this.#byLifetime[lifetime] as RequestRows;
    const row = rows.append(this.low, this.high, this.fingerprint, kind, reference, result, index, at);
    this.#index.insert(this.#scattered, row * 4 + lifetime);
    this.digest.add(rows.hashOf(row));
  }

  /** Whether records are far enough past their time that a tick should drop them. */
  dropDue(at: number): boolean {
    return this.#overdue(DAY, at - OVERDUE_MS) || this.#overdue(HOUR, at - OVERDUE_MS);
  }

  /** Drops records past their time, oldest first. @returns how many */
  drop(at: number): number {
    let dropped = 0;
    for (const lifetime of [DAY, HOUR] as const) {
      const rows = this.#byLifetime[lifetime] as RequestRows;
      while (dropped < DROPPED_PER_TICK_MAX && this.#overdue(lifetime, at)) {
        if (rows.kind.get(rows.first) !== DEAD) {
          this.#forget(rows.first * 4 + lifetime);
          dropped++;
        }
        rows.dropFirst();
      }
    }
    return dropped;
  }

  /** Makes restored rows findable. */
  reindex(): Steps {
    const count = this.permanentCount + this.#archive.kept.count + this.day.size + this.hour.size;
    return this.#index.fill(count, (take) => this.#eachKey(take));
  }

  *#eachKey(take: (hash: number, slot: Slot) => void): Steps {
    const { kept, recalled } = this.#archive;
    const takeBet = this.#keysTo(take);
    for (const game of kept.games()) {
      const lastRecalled = recalled.get(game)?.lastBet ?? 0;
      yield* kept.walk(game, (bet, words, at) => (bet > lastRecalled ? takeBet(bet, words, at) : undefined));
    }
    yield* this.#bets.walk(takeBet);
    yield* this.#eachLive((rows, row, lifetime) => take(this.#scatteredOf(rows, row), row * 4 + lifetime));
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* this.#eachLive((rows, row) => this.digest.add(rows.hashOf(row)));
  }

  /** Returns a visitor of bets that gives `take` the index hash and the slot of each bet with a key. */
  #keysTo(take: (hash: number, slot: Slot) => void): RowVisitor {
    return (bet, words, at) => {
      const request = requestIn(words, at);
      if (request !== undefined) take(this.#scatter.of(request.low, request.high), bet * 4 + BET);
    };
  }

  #overdue(lifetime: typeof DAY | typeof HOUR, at: number): boolean {
    const rows = this.#byLifetime[lifetime] as RequestRows;
    return rows.size > 0 && rows.at.get(rows.first) + LIFETIME_MS[lifetime] <= at;
  }

  /** Marks the row as dead. It is dropped when it reaches the front of its queue. */
  #forget(slot: Slot): void {
    const rows = this.#byLifetime[slot & 3] as RequestRows;
    const row = rowOf(slot);
    // A tick may drop the record that `find` has found past its time.
    if (slot === this.#found) this.#found = 0;
    this.digest.remove(rows.hashOf(row));
    this.#index.remove(this.#scatteredOf(rows, row), slot);
    rows.kind.set(row, DEAD);
  }

  #scatteredOf(rows: RequestRows, row: number): number {
    return this.#scatter.of(rows.hash0.get(row), rows.hash1.get(row));
  }

  *#eachLive(visit: (rows: RequestRows, row: number, lifetime: Lifetime) => void): Steps {
    for (const lifetime of [PERMANENT, DAY, HOUR] as const) {
      const rows = this.#byLifetime[lifetime] as RequestRows;
      yield* eachRow(0, rows.size - 1, (place) => {
        const row = rows.rowAt(place);
        if (rows.kind.get(row) !== DEAD) visit(rows, row, lifetime);
      });
    }
  }
}

/** Divides, because a slot has 42 bits and a shift takes only 32. */
function rowOf(slot: Slot): number {
  return Math.floor(slot / 4);
}
