// The sums of decided bets by UTC day, for each account and for each match. They outlive the bets in memory, so no
// question about results reads a bet. A settlement changes them once for every bet, which is why rows are changed in
// place and the digest is a weighted sum.

import { ObjectColumn } from "../../base/columns/object-column.ts";
import { type FrozenRows, RecordTable } from "../tables/record-table.ts";

/** These are the sums of decided bets, from the customers' side. A void bet counts nowhere. */
export interface ResultSums {
  /** The result is the payouts less the stakes. */
  readonly result: number;
  readonly staked: number;
  readonly bets: number;
  /** This part of `staked` belongs to sold bets. */
  readonly sold: number;
}

type Total = Record<keyof ResultSums, number>;

/** Sums belong to an account or to a match. */
type Holder = "accounts" | "matches";

/** A sheet has some sums of one day. Each holder has five cells: its key, and the fields of `ResultSums` in their order. */
interface Sheet {
  readonly day: number;
  readonly of: Holder;
  readonly cells: number[];
}

interface Sheets {
  readonly rows: number[];
  /** Maps each holder's key to its first cell, as row × `SHEET_CELLS` + the place in that sheet. */
  readonly places: Map<number, number>;
}

const CELLS = 5;
/** A sheet is copied when it first changes after a snapshot, so it is small. */
const SHEET_CELLS = 128 * CELLS;
/**
 * This many recent days have their own sums. A request may span 13 weeks, and its first week may begin six days
 * earlier.
 */
const SEPARATE_DAYS = 14 * 7;
/** The sums of all older days are merged into this day. */
const EARLIER = 0;
/** A new day merges this many old ones at most, so that no entry takes long. */
const MERGED_AT_ONCE = 2;

export class ResultsTable extends RecordTable<Sheet> {
  /** Grows whenever a sum changes. */
  revision = 0;
  readonly #groupRevisions = new Map<number, number>();
  readonly #days = new Map<number, Readonly<Record<Holder, Sheets>>>();
  #newestDay = EARLIER;
  /** Each row has the `#generation` in which its sheet was made or copied. A snapshot may still read an older one. */
  readonly #copiedIn: number[] = [];
  #generation = 1;
  /** The answers of `totalOf`, which `add` keeps current. They are in no snapshot or digest. */
  readonly #totals = new ObjectColumn<Total>();

  /**
   * Adds signed differences.
   *
   * @param keepsDays whether old days stay apart
   */
  add(asked: number, account: number, match: number, change: ResultSums, keepsDays: boolean): void {
    const isKnown = this.#days.has(asked);
    if (!isKnown && !keepsDays) this.#mergeUpTo(Math.max(asked, this.#newestDay) - SEPARATE_DAYS);
    const day = isKnown || asked > this.#newestDay - SEPARATE_DAYS ? asked : EARLIER;
    this.#add(day, "accounts", account, change);
    if (day !== EARLIER) this.#add(day, "matches", match, change);
    const total = this.#totals.get(account);
    if (total !== undefined) addSums(total, change);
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
    const place = this.#days.get(day)?.accounts.places.get(account);
    if (place === undefined) return undefined;
    return sumsIn((this.get(Math.floor(place / SHEET_CELLS)) as Sheet).cells, place % SHEET_CELLS);
  }

  /** Returns the account's sums of all days. Every payment asks for them, so only the first question walks the days. */
  totalOf(account: number): ResultSums {
    const known = this.#totals.get(account);
    if (known !== undefined) return known;
    const total = { result: 0, staked: 0, bets: 0, sold: 0 };
    for (const day of this.days()) {
      const sums = this.ofAccount(day, account);
      if (sums !== undefined) addSums(total, sums);
    }
    this.#totals.set(account, total);
    return total;
  }

  /** Returns the stakes of the account's sold bets on that day, or on all merged days if it is one of them. */
  soldAround(day: number, account: number): number {
    return this.ofAccount(this.#days.has(day) ? day : EARLIER, account)?.sold ?? 0;
  }

  each(day: number, of: Holder, visit: (key: number, sums: ResultSums) => void): void {
    for (const row of this.#days.get(day)?.[of].rows ?? []) {
      const { cells } = this.get(row) as Sheet;
      for (let at = 0; at < cells.length; at += CELLS) visit(cells[at] as number, sumsIn(cells, at));
    }
  }

  override freeze(): FrozenRows {
    this.#generation++;
    return super.freeze();
  }

  override restore(row: number, sheet: Sheet): void {
    super.restore(row, sheet);
    const { rows, places } = this.#sheetsOf(sheet.day, sheet.of);
    rows.push(row);
    for (let at = 0; at < sheet.cells.length; at += CELLS)
      places.set(sheet.cells[at] as number, row * SHEET_CELLS + at);
  }

  override rehash(): void {
    this.digest.reset();
    for (const day of this.days()) this.#weighDay(day, 1);
  }

  #add(day: number, of: Holder, key: number, { result, staked, bets, sold }: ResultSums): void {
    this.revision++;
    const sheets = this.#sheetsOf(day, of);
    const place = sheets.places.get(key) ?? this.#newPlace(sheets, day, of, key);
    const sheet = this.#writable(Math.floor(place / SHEET_CELLS));
    const { cells } = sheet;
    const at = place % SHEET_CELLS;
    this.#weigh(sheet, at, -1);
    cells[at + 1] = (cells[at + 1] as number) + result;
    cells[at + 2] = (cells[at + 2] as number) + staked;
    cells[at + 3] = (cells[at + 3] as number) + bets;
    cells[at + 4] = (cells[at + 4] as number) + sold;
    this.#weigh(sheet, at, 1);
  }

  #sheetsOf(day: number, of: Holder): Sheets {
    let both = this.#days.get(day);
    if (both === undefined) {
      both = { accounts: { rows: [], places: new Map() }, matches: { rows: [], places: new Map() } };
      this.#days.set(day, both);
      this.#newestDay = Math.max(this.#newestDay, day);
    }
    return of === "accounts" ? both.accounts : both.matches;
  }

  #newPlace({ rows, places }: Sheets, day: number, of: Holder, key: number): number {
    if ((this.get(rows.at(-1) ?? 0)?.cells.length ?? SHEET_CELLS) === SHEET_CELLS)
      this.restore(this.count + 1, { day, of, cells: [] });
    const row = rows.at(-1) as number;
    const place = row * SHEET_CELLS + this.#writable(row).cells.push(key, 0, 0, 0, 0) - CELLS;
    places.set(key, place);
    return place;
  }

  #writable(row: number): Sheet {
    const sheet = this.records.get(row) as Sheet;
    if (this.#copiedIn[row] === this.#generation) return sheet;
    const copy = { ...sheet, cells: [...sheet.cells] };
    this.records.set(row, copy);
    this.#copiedIn[row] = this.#generation;
    return copy;
  }

  /** Moves the accounts' sums of the oldest days to `EARLIER`, and forgets those of their matches. */
  #mergeUpTo(last: number): void {
    const old = [...this.days()].filter((day) => day !== EARLIER && day <= last);
    for (const day of old.sort((one, other) => one - other).slice(0, MERGED_AT_ONCE)) {
      this.each(day, "accounts", (account, sums) => this.#add(EARLIER, "accounts", account, sums));
      this.#weighDay(day, -1);
      for (const row of this.#rowsOf(day)) this.records.set(row, undefined);
      this.#days.delete(day);
    }
  }

  #rowsOf(day: number): number[] {
    return [...this.#sheetsOf(day, "accounts").rows, ...this.#sheetsOf(day, "matches").rows];
  }

  #weighDay(day: number, sign: 1 | -1): void {
    for (const row of this.#rowsOf(day)) {
      const sheet = this.get(row) as Sheet;
      for (let at = 0; at < sheet.cells.length; at += CELLS) this.#weigh(sheet, at, sign);
    }
  }

  /** Adds one holder's sums to the digest, or takes them out. Where they stand in the sheets does not count. */
  #weigh({ day, of, cells }: Sheet, at: number, sign: 1 | -1): void {
    const { digest } = this;
    const place = Math.imul(2 * day + (of === "accounts" ? 0 : 1), 0x85ebca6b) ^ (cells[at] as number);
    const first = Math.imul(sign, Math.imul(place, 0x9e3779b1) | 1);
    const second = Math.imul(first, 0xc2b2ae35);
    digest.low =
      (digest.low + Math.imul(first, cells[at + 1] as number) + Math.imul(second, cells[at + 3] as number)) |
      0;
    digest.high =
      (digest.high + Math.imul(first, cells[at + 2] as number) + Math.imul(second, cells[at + 4] as number)) |
      0;
  }
}

function addSums(total: Total, { result, staked, bets, sold }: ResultSums): void {
  total.result += result;
  total.staked += staked;
  total.bets += bets;
  total.sold += sold;
}

function sumsIn(cells: readonly number[], at: number): ResultSums {
  return {
    result: cells[at + 1] as number,
    staked: cells[at + 2] as number,
    bets: cells[at + 3] as number,
    sold: cells[at + 4] as number,
  };
}
