// What customers' limits need from the ledger rows that were archived within their month: sums for each account and UTC day.
// Every account has them, because a limit that is set tomorrow counts the past too.

import { KeyedRows } from "../../kernel/base/columns/keyed-rows.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import type { LimitKind } from "../../kernel/base/rejections.ts";
import { eachRow, type Steps } from "../../kernel/base/steps.ts";
import type { FrozenRows, StoredTable, TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { WINDOW_MS } from "./limit-windows.ts";

/** What some rows add to each limit. A win is a negative loss. */
export type Use = Readonly<Record<LimitKind, number>>;

export interface DayUse extends Use {
  /** The largest loss from any moment of the day to its end, and at least 0. */
  readonly worstLoss: number;
  /** The part of `stake` that went back, on whatever day. */
  readonly returned: number;
}

/** The archive's floor when the sums began. */
interface Start {
  readonly ledger: number;
  readonly at: number;
}

interface Day {
  /** One list has a row for each account. The other has one for each stake that went back, by its ledger row. */
  readonly lists: readonly [accounts: KeyedRows, stakes: KeyedRows];
  readonly digest: DigestSum;
}

const [ACCOUNTS, STAKES] = [0, 1] as const;
type List = typeof ACCOUNTS | typeof STAKES;
/** The fields after a row's key. A stake has only the first. */
const [RETURNED, DEPOSIT, STAKE, LOSS, WORST_LOSS] = [1, 2, 3, 4, 5];
const FIELDS = [6, 2] as const;
const ROWS_PER_TEXT = 512;

export class DaySums implements StoredTable {
  readonly declaration: TableDeclaration = { tag: 171, section: 171, digestPart: "ledger" };
  /** Once it is set, every segment adds its rows, also after the rule `archiveEarly` has ended. */
  start: Start | undefined;
  readonly #days = new Map<number, Day>();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  get digest(): DigestSum {
    const sum = new DigestSum();
    const { declaration, start } = this;
    if (start) sum.add(this.#hasher.start(declaration.tag).integer(start.ledger).integer(start.at).finish());
    for (const { digest } of this.#days.values()) sum.add(digest);
    return sum;
  }

  /** Whether the sums have all archived rows of the month that ends at that time. */
  cover(at: number): boolean {
    return this.start !== undefined && this.start.at <= at - WINDOW_MS.month;
  }

  of(day: number, account: number): DayUse | undefined {
    const rows = this.#days.get(day)?.lists[ACCOUNTS];
    const place = rows?.find(account) ?? -1;
    if (rows === undefined || place < 0) return undefined;
    return {
      deposit: rows.get(place, DEPOSIT),
      stake: rows.get(place, STAKE),
      loss: rows.get(place, LOSS),
      worstLoss: rows.get(place, WORST_LOSS),
      returned: rows.get(place, RETURNED),
    };
  }

  /** Adds a ledger row. An account's rows must come in their order. */
  add(day: number, account: number, { deposit, stake, loss }: Use): void {
    if (deposit === 0 && stake === 0 && loss === 0) return;
    this.#change(day, ACCOUNTS, account, (rows, place) => {
      rows.add(place, DEPOSIT, deposit);
      rows.add(place, STAKE, stake);
      rows.add(place, LOSS, loss);
      rows.set(place, WORST_LOSS, Math.max(0, rows.get(place, WORST_LOSS) + loss));
    });
  }

  /** How much of an archived stake counts as returned, or undefined if the stake is in no sum. */
  returnedOf(day: number, stakeRow: number): number | undefined {
    const rows = this.#days.get(day)?.lists[STAKES];
    if (rows === undefined || stakeRow <= this.start!.ledger) return undefined;
    const place = rows.find(stakeRow);
    return place < 0 ? 0 : rows.get(place, RETURNED);
  }

  setReturned(day: number, account: number, stakeRow: number, amount: number): void {
    const more = amount - (this.returnedOf(day, stakeRow) ?? amount);
    if (more === 0) return;
    this.#change(day, STAKES, stakeRow, (rows, place) => rows.add(place, RETURNED, more));
    this.#change(day, ACCOUNTS, account, (rows, place) => rows.add(place, RETURNED, more));
  }

  dropBefore(firstDay: number): void {
    for (const day of this.#days.keys()) if (day < firstDay) this.#days.delete(day);
  }

  /** A snapshot has the start under the id 0, and then the rows in batches under their days. */
  freeze(): FrozenRows {
    const { start } = this;
    const texts: (() => unknown)[] = start === undefined ? [] : [() => [0, start]];
    for (const [day, { lists }] of this.#days) {
      for (const list of [ACCOUNTS, STAKES]) {
        const rows = lists[list].freeze();
        for (let first = 0; first < rows.size; first += ROWS_PER_TEXT)
          texts.push(() => [day, [list, rows.cells(first, ROWS_PER_TEXT)]]);
      }
    }
    return { count: texts.length, row: (place) => JSON.stringify(texts[place - 1]!()) };
  }

  restore(day: number, row: object): void {
    if (Array.isArray(row)) this.#dayOf(day).lists[row[0] as List].restore(row[1] as number[]);
    else this.start = row as Start;
  }

  *rehash(): Steps {
    for (const [day, { lists, digest }] of this.#days) {
      digest.reset();
      for (const rows of lists) yield* rows.index();
      for (const list of [ACCOUNTS, STAKES])
        yield* eachRow(0, lists[list].size - 1, (place) =>
          digest.add(this.#hash(day, list, lists[list], place)),
        );
    }
  }

  #change(day: number, list: List, key: number, change: (rows: KeyedRows, place: number) => void): void {
    const { lists, digest } = this.#dayOf(day);
    const rows = lists[list];
    let place = rows.find(key);
    if (place < 0) place = rows.append(key);
    else digest.remove(this.#hash(day, list, rows, place));
    change(rows, place);
    digest.add(this.#hash(day, list, rows, place));
  }

  #dayOf(number: number): Day {
    let day = this.#days.get(number);
    if (day === undefined) {
      day = {
        lists: [new KeyedRows(FIELDS[ACCOUNTS]), new KeyedRows(FIELDS[STAKES])],
        digest: new DigestSum(),
      };
      this.#days.set(number, day);
    }
    return day;
  }

  #hash(day: number, list: List, rows: KeyedRows, place: number): Hasher {
    const { values } = this.#hasher;
    const fields = FIELDS[list];
    for (let field = 0; field < fields; field++) values[field] = rows.get(place, field);
    values[fields] = day;
    return this.#hasher.numbers(this.declaration.tag, fields + 1);
  }
}
