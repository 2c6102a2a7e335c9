// Which columns there are, in the order in which snapshots number them. Append only.

import { type Column, type FrozenPage, pageOf } from "../columns/page.ts";
import type { RequestRows } from "../requests/request-rows.ts";
import type { BookState } from "./book-state.ts";
import { BET_WORDS } from "./bets-table.ts";

/** A column as a snapshot has it. */
export interface StoredColumn {
  /** The current pages. Read them in ascending order; each is valid until the next. */
  freeze(): (page: number) => FrozenPage | undefined;
  restorePage(page: number, bytes: Uint8Array): void;
}

export interface Table {
  readonly columns: readonly StoredColumn[];
  /** Numbers of the pages that hold rows. */
  readonly pages: readonly number[];
}

export function tablesOf(state: BookState): readonly Table[] {
  const { accounts, bets, ledger, requests, history } = state;
  return [
    { columns: [stored(accounts.records)], pages: pagesUpTo(accounts.count * 4 + 3) },
    { columns: [stored(bets.rows)], pages: pagesUpTo(bets.count * BET_WORDS + BET_WORDS - 1) },
    {
      columns: Object.values(ledger.columns).map(stored),
      pages: pagesUpTo(ledger.count - ledger.stakes.count),
    },
    requestTable(requests.kept),
    requestTable(requests.day),
    requestTable(requests.hour),
    { columns: [history.betsBefore, ...history.hash.words].map(stored), pages: pagesUpTo(history.count) },
    { columns: history.runs.words.map(stored), pages: pagesUpTo(history.runCount) },
  ];
}

function requestTable(rows: RequestRows): Table {
  return { columns: rows.columns().map(stored), pages: rows.pages() };
}

function stored(column: Column): StoredColumn {
  return {
    freeze: () => {
      const pages = column.freeze();
      return (page) => pages[page];
    },
    restorePage: (page, bytes) => column.restorePage(page, bytes),
  };
}

/** Rows are 1 … last; row 0 is never used, but has its place. */
export function pagesUpTo(last: number): number[] {
  return last === 0 ? [] : Array.from({ length: pageOf(last) + 1 }, (_, page) => page);
}
