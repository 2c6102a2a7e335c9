// What each account can win with the bets that it has placed on its latest day. The sum is stored, because those bets may
// have been settled or sold since.

import { FixedColumn } from "../../kernel/base/columns/fixed-column.ts";
import type { Image } from "../../kernel/base/columns/image.ts";
import { PAGE_MASK, pageOf } from "../../kernel/base/columns/page.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import { eachRow, type Steps } from "../../kernel/base/steps.ts";
import type { FrozenRows, StoredTable, TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { DAY_MS } from "../limits/limit-windows.ts";

type Row = readonly [day: number, wins: number];

/** Every bet changes a row, so the rows are plain numbers, and the digest is a weighted sum like that of the balances. */
export class DayWinsTable implements StoredTable {
  readonly declaration: TableDeclaration = { tag: 170, section: 170, digestPart: "accounts" };
  readonly digest = new DigestSum();
  readonly #rows = new FixedColumn(Float64Array);
  #count = 0;

  /** The sum of the day in UTC that has this time. */
  on(account: number, at: number): number {
    return this.#rows.get(2 * account) === dayOf(at) ? this.#rows.get(2 * account + 1) : 0;
  }

  add(account: number, at: number, win: number): void {
    const page = this.#rows.writable(2 * account);
    const place = (2 * account) & PAGE_MASK;
    const wins = (page[place] === dayOf(at) ? page[place + 1]! : 0) + win;
    const day = wins === 0 ? 0 : dayOf(at);
    this.#weigh(account, day - page[place]!, wins - page[place + 1]!);
    page[place] = day;
    page[place + 1] = wins;
    if (account > this.#count) this.#count = account;
  }

  freeze(): FrozenRows {
    const pages = this.#rows.freeze();
    const read = (place: number): number => pages[pageOf(place)]?.[place & PAGE_MASK] ?? 0;
    return {
      count: this.#count,
      row: (id) =>
        read(2 * id + 1) === 0 ? undefined : JSON.stringify([id, [read(2 * id), read(2 * id + 1)]]),
    };
  }

  restore(account: number, row: object): void {
    const [day, wins] = row as Row;
    this.#rows.set(2 * account, day);
    this.#rows.set(2 * account + 1, wins);
    if (account > this.#count) this.#count = account;
  }

  transfer(image: Image): void {
    this.#count = image.value(this.#count);
    image.all(this.#rows, this.digest);
  }

  *rehash(): Steps {
    this.digest.reset();
    yield* eachRow(1, this.#count, (account) =>
      this.#weigh(account, this.#rows.get(2 * account), this.#rows.get(2 * account + 1)),
    );
  }

  #weigh(account: number, days: number, wins: number): void {
    const { digest } = this;
    const weight = Math.imul(account, 0x85ebca6b) | 1;
    digest.low = (digest.low + Math.imul(weight, wins)) | 0;
    digest.high = (digest.high + Math.imul(weight, days)) | 0;
  }
}

function dayOf(at: number): number {
  return Math.floor(at / DAY_MS);
}
