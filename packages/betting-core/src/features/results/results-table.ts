// The sums of decided bets by UTC day, for each account and for each match. They outlive the bets in memory, so no
// question about results reads a bet. A settlement changes them once for every bet, which is why rows are changed in
// place and the digest is a weighted sum.

import { KEY, KeyedRows } from "../../kernel/base/columns/keyed-rows.ts";
import { ObjectColumn } from "../../kernel/base/columns/object-column.ts";
import { pageOf } from "../../kernel/base/columns/page.ts";
import { SumColumn } from "../../kernel/base/columns/sum-column.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import { eachRow, type Steps } from "../../kernel/base/steps.ts";
import type { FrozenRows, StoredTable, TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** These are the sums of decided bets, from the customers' side. A void bet counts nowhere. */
export interface ResultSums {
  /** The result is the payouts less the stakes. */
  readonly result: number;
  readonly staked: number;
  readonly bets: number;
  /** This part of `staked` belongs to sold bets. */
  readonly sold: number;
}

/** Sums belong to an account or to a match. */
type Holder = "accounts" | "matches";

/** The sums of one day, for accounts or for matches. */
interface List {
  readonly day: number;
  readonly of: Holder;
  readonly rows: KeyedRows;
  /** The numbers of its sheets. */
  readonly sheets: number[];
}

/** A snapshot has the lists in sheets, which are numbered in the order in which they were begun. */
interface Sheet {
  readonly list: List;
  /** The place of its first row. */
  readonly first: number;
}

const [RESULT, STAKED, BETS, SOLD] = [1, 2, 3, 4];
/** In an account's totals, this field is 1 once they are counted. */
const IS_COUNTED = 0;
const FIELDS = 5;
const SHEET_ROWS = 128;
/**
 * This many recent days have their own sums. A request may span 13 weeks, and its first week may begin six days
 * earlier.
 */
const SEPARATE_DAYS = 14 * 7;
/** The sums of all older days are merged into this day. */
const EARLIER = 0;
/** A new day merges this many old ones at most, so that no entry takes long. */
const MERGED_AT_ONCE = 2;
/** From version 8, a day with more accounts than this is merged by ticks, each of which moves as many. */
export const MERGED_ROWS_MAX = 1_024;

export class ResultsTable implements StoredTable {
  readonly declaration: TableDeclaration;
  readonly digest = new DigestSum();
  /** Grows whenever a sum changes. */
  revision = 0;
  readonly #groupRevisions = new Map<number, number>();
  readonly #days = new Map<number, Partial<Record<Holder, List>>>();
  #newestDay = EARLIER;
  /** False once `mergingDay` has found none, until a day is added or a merge begins. Every write asks for it. */
  #mayBeMerging = false;
  readonly #sheets = new ObjectColumn<Sheet>();
  #newestSheet = 0;
  /** The answers of `totalOf`, which `add` keeps current. They are in no snapshot or digest. */
  readonly #totals = new SumColumn();

  constructor(declaration: TableDeclaration) {
    this.declaration = declaration;
  }

  /**
   * Adds signed differences.
   *
   * @param keepsDays whether old days stay apart
   * @param rowsMax an old day with more accounts is left to `mergeSlice`
   */
  add(
    asked: number,
    account: number,
    match: number,
    change: ResultSums,
    keepsDays: boolean,
    rowsMax: number = Number.POSITIVE_INFINITY,
  ): void {
    const isKnown = this.#days.has(asked) && !this.#isMerging(asked);
    if (!isKnown && !keepsDays) this.#mergeUpTo(Math.max(asked, this.#newestDay) - SEPARATE_DAYS, rowsMax);
    const day = isKnown || asked > this.#newestDay - SEPARATE_DAYS ? asked : EARLIER;
    this.#add(day, "accounts", account, change);
    if (day !== EARLIER) this.#add(day, "matches", match, change);
    if (this.#totals.get(account * FIELDS + IS_COUNTED) === 1) this.#addToTotal(account, change);
  }

  /** A table whose "days" are other groups of bets adds with this. It merges none of them. */
  addToGroup(group: number, account: number, change: ResultSums): void {
    this.#add(group, "accounts", account, change);
    this.#groupRevisions.set(group, this.revision);
  }

  /** Grows whenever a sum of that group changes. */
  revisionOf(group: number): number {
    return this.#groupRevisions.get(group) ?? 0;
  }

  has(day: number): boolean {
    return this.#days.has(day);
  }

  /** Returns the days that have sums, in no order. */
  days(): Iterable<number> {
    return this.#days.keys();
  }

  ofAccount(day: number, account: number): ResultSums | undefined {
    const rows = this.#days.get(day)?.accounts?.rows;
    const place = rows?.find(account) ?? -1;
    return rows === undefined || place < 0 ? undefined : sumsIn(rows, place);
  }

  /** Returns the account's sums of all days. Every payment asks for them, so only the first question walks the days. */
  totalOf(account: number): ResultSums {
    const total = (field: number): number => this.#totals.get(account * FIELDS + field);
    if (total(IS_COUNTED) === 0) {
      this.#totals.add(account * FIELDS + IS_COUNTED, 1);
      for (const day of this.days()) {
        const sums = this.ofAccount(day, account);
        if (sums !== undefined) this.#addToTotal(account, sums);
      }
    }
    return { result: total(RESULT), staked: total(STAKED), bets: total(BETS), sold: total(SOLD) };
  }

  /** Returns the stakes of the account's sold bets on that day, or on all merged days if it is one of them. */
  soldAround(day: number, account: number): number {
    const soldOn = (each: number): number => this.ofAccount(each, account)?.sold ?? 0;
    if (this.#isMerging(day)) return soldOn(day) + soldOn(EARLIER);
    return soldOn(this.#days.has(day) ? day : EARLIER);
  }

  /** The oldest day whose merge has begun and not ended. */
  get mergingDay(): number | undefined {
    if (!this.#mayBeMerging) return undefined;
    let oldest: number | undefined;
    for (const day of this.days()) if (this.#isMerging(day)) oldest = Math.min(day, oldest ?? day);
    this.#mayBeMerging = oldest !== undefined;
    return oldest;
  }

  /** Moves the last rows of that day to `EARLIER`. */
  mergeSlice(): void {
    const day = this.mergingDay;
    if (day === undefined) return;
    const list = this.#listOf(day, "accounts");
    const { rows } = list;
    for (let left = Math.min(rows.size, MERGED_ROWS_MAX); left > 0; left--) {
      const last = rows.size - 1;
      this.#add(EARLIER, "accounts", rows.get(last, KEY), sumsIn(rows, last));
      this.#weigh(list, last, -1);
      rows.removeLast();
    }
    this.#dropSheets(list.sheets.splice(Math.ceil(rows.size / SHEET_ROWS)));
    if (rows.size === 0) this.#days.delete(day);
  }

  each(day: number, of: Holder, visit: (key: number, sums: ResultSums) => void): void {
    const rows = this.#days.get(day)?.[of]?.rows;
    if (rows === undefined) return;
    for (let place = 0; place < rows.size; place++) visit(rows.get(place, KEY), sumsIn(rows, place));
  }

  freeze(): FrozenRows {
    const sheets = this.#sheets.freeze();
    const lists = [...this.days()].flatMap((day) => this.#listsOf(day));
    const frozen = new Map(lists.map((list) => [list, list.rows.freeze()]));
    return {
      count: this.#newestSheet,
      row(number) {
        const sheet = sheets(number);
        if (sheet === undefined) return undefined;
        const { day, of } = sheet.list;
        return JSON.stringify([
          number,
          { day, of, cells: frozen.get(sheet.list)!.cells(sheet.first, SHEET_ROWS) },
        ]);
      },
    };
  }

  restore(number: number, sheet: object): void {
    const { day, of, cells } = sheet as Pick<List, "day" | "of"> & { readonly cells: number[] };
    const list = this.#listOf(day, of);
    this.#beginSheet(number, list);
    list.rows.restore(cells);
  }

  *rehash(): Steps {
    this.digest.reset();
    for (const list of [...this.days()].flatMap((day) => this.#listsOf(day))) {
      yield* list.rows.index();
      yield* eachRow(0, list.rows.size - 1, (place) => this.#weigh(list, place, 1));
    }
  }

  #add(day: number, of: Holder, key: number, { result, staked, bets, sold }: ResultSums): void {
    this.revision++;
    const list = this.#listOf(day, of);
    const { rows } = list;
    let place = rows.find(key);
    if (place >= 0) this.#weigh(list, place, -1);
    else {
      if (rows.size % SHEET_ROWS === 0) this.#beginSheet(this.#newestSheet + 1, list);
      place = rows.append(key);
    }
    rows.add(place, RESULT, result);
    rows.add(place, STAKED, staked);
    rows.add(place, BETS, bets);
    rows.add(place, SOLD, sold);
    this.#weigh(list, place, 1);
  }

  #addToTotal(account: number, { result, staked, bets, sold }: ResultSums): void {
    this.#totals.add(account * FIELDS + RESULT, result);
    this.#totals.add(account * FIELDS + STAKED, staked);
    this.#totals.add(account * FIELDS + BETS, bets);
    this.#totals.add(account * FIELDS + SOLD, sold);
  }

  #listOf(day: number, of: Holder): List {
    let both = this.#days.get(day);
    if (both === undefined) {
      this.#days.set(day, (both = {}));
      this.#mayBeMerging = true;
      this.#newestDay = Math.max(this.#newestDay, day);
    }
    return (both[of] ??= { day, of, rows: new KeyedRows(FIELDS), sheets: [] });
  }

  #listsOf(day: number): List[] {
    return Object.values(this.#days.get(day)!);
  }

  #beginSheet(number: number, list: List): void {
    this.#sheets.set(number, { list, first: list.rows.size });
    list.sheets.push(number);
    this.#newestSheet = number;
  }

  /** Moves the accounts' sums of the oldest days to `EARLIER`, and forgets those of their matches. */
  #mergeUpTo(last: number, rowsMax: number): void {
    const old = [...this.days()].filter((day) => day !== EARLIER && day <= last && !this.#isMerging(day));
    for (const day of old.sort((one, other) => one - other).slice(0, MERGED_AT_ONCE)) {
      const [accounts, matches] = [this.#listOf(day, "accounts"), this.#listOf(day, "matches")];
      this.#drop(matches);
      this.#days.set(day, { accounts });
      this.#mayBeMerging = true;
      if (accounts.rows.size > rowsMax) continue;
      this.each(day, "accounts", (account, sums) => this.#add(EARLIER, "accounts", account, sums));
      this.#drop(accounts);
      this.#days.delete(day);
    }
  }

  /** A merge begins by dropping the sums of the day's matches, so it needs no state of its own. */
  #isMerging(day: number): boolean {
    const lists = this.#days.get(day);
    return day !== EARLIER && lists !== undefined && lists.matches === undefined;
  }

  #dropSheets(numbers: readonly number[]): void {
    for (const number of numbers) this.#sheets.set(number, undefined);
    for (const page of new Set(numbers.map(pageOf))) this.#sheets.dropPageIfEmpty(page);
  }

  #drop(list: List): void {
    for (let place = 0; place < list.rows.size; place++) this.#weigh(list, place, -1);
    this.#dropSheets(list.sheets);
  }

  /** Adds one holder's sums to the digest, or takes them out. Their place in the list does not count. */
  #weigh({ day, of, rows }: List, place: number, sign: 1 | -1): void {
    const { digest } = this;
    const { result, staked, bets, sold } = sumsIn(rows, place);
    const holder = Math.imul(2 * day + (of === "accounts" ? 0 : 1), 0x85ebca6b) ^ rows.get(place, KEY);
    const first = Math.imul(sign, Math.imul(holder, 0x9e3779b1) | 1);
    const second = Math.imul(first, 0xc2b2ae35);
    digest.low = (digest.low + Math.imul(first, result) + Math.imul(second, bets)) | 0;
    digest.high = (digest.high + Math.imul(first, staked) + Math.imul(second, sold)) | 0;
  }
}

function sumsIn(rows: KeyedRows, place: number): ResultSums {
  return {
    result: rows.get(place, RESULT),
    staked: rows.get(place, STAKED),
    bets: rows.get(place, BETS),
    sold: rows.get(place, SOLD),
  };
}
