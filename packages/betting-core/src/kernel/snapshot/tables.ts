// Which columns there are, in the order in which snapshots number them. Append only.

import { FLOOR_FIELDS } from "../archive/account-floors.ts";
import { PLACE_WORDS } from "../archive/game-places.ts";
import { BET_WORDS } from "../base/columns/bet-rows.ts";
import type { Transferable } from "../base/columns/image.ts";
import { bytesOf, type Column, pageOf } from "../base/columns/page.ts";
import type { RequestRows } from "../keys/request-rows.ts";
import type { KernelState } from "../state.ts";

/** A column as a snapshot has it. */
export interface StoredColumn {
  /**
   * Returns a reader of the pages as they are now. Read them in ascending order; each is valid until the next is read.
   */
  freeze(): (page: number) => Uint8Array | undefined;
  restorePage(page: number, bytes: Uint8Array): void;
}

export interface Table<Kind = StoredColumn> {
  readonly columns: readonly Kind[];
  /** Numbers of the pages that hold rows. */
  readonly pages: readonly number[];
}

type OwnColumn = StoredColumn & Transferable;

export function tablesOf(state: KernelState): readonly Table<OwnColumn>[] {
  const { accounts, archive, bets, games, ledger, requests, history } = state;
  const { floor } = archive;
  return [
    { columns: [stored(accounts.records)], pages: pagesUpTo(accounts.count * 4 + 3) },
    {
      columns: [
        {
          freeze: () => bets.rows.freeze(bets.count),
          restorePage: (part, bytes) => bets.rows.restorePart(part, bytes),
          transfer: (image) => bets.rows.transfer(image),
        },
      ],
      pages:
        bets.count === 0 ? [] : pagesUpTo((bets.count + 1) * BET_WORDS - 1, (floor.bets + 1) * BET_WORDS),
    },
    {
      columns: Object.values(ledger.columns).map(stored),
      pages: pagesUpTo(ledger.count - ledger.stakes.count, floor.ledger - floor.bets),
    },
    requestTable(requests.permanent),
    requestTable(requests.day),
    requestTable(requests.hour),
    {
      columns: [history.betsBefore, ...history.hash.words].map(stored),
      pages: pagesUpTo(history.count, floor.leaves),
    },
    { columns: history.runs.words.map(stored), pages: pagesUpTo(history.runCount) },
    { columns: [stored(archive.accounts.records)], pages: pagesUpTo((floor.accounts + 1) * FLOOR_FIELDS) },
    { columns: [stored(archive.places.words)], pages: pagesUpTo((games.count + 1) * PLACE_WORDS) },
  ];
}

function requestTable(rows: RequestRows): Table<OwnColumn> {
  return { columns: rows.columns().map(stored), pages: rows.pages() };
}

function stored(column: Column): OwnColumn {
  return {
    freeze: () => {
      const pages = column.freeze();
      return (page) => bytesOf(pages[page]);
    },
    restorePage: (page, bytes) => column.restorePage(page, bytes),
    transfer: (image) => column.transfer(image),
  };
}

/** Rows are 1 … last; row 0 is never used, but has its place. Pages before that of the row `from` are left out. */
export function pagesUpTo(last: number, from = 0): number[] {
  const first = pageOf(from);
  return last === 0 ? [] : Array.from({ length: pageOf(last) + 1 - first }, (_, page) => first + page);
}
