// The tables of snapshot formats 7 to 9, which spread a bet over three tables. A book at version 1 writes them so that
// older programs can read its snapshots. Every book reads them.

import { PLACE_BET } from "../base/codes.ts";
import { FixedColumn } from "../base/columns/fixed-column.ts";
import { IntegerColumn, type PackedPage } from "../base/columns/integer-column.ts";
import { bytesOf, type FrozenPage, PAGE_MASK, PAGE_ROWS, pageOf } from "../base/columns/page.ts";
import { CodecError } from "../base/errors.ts";
import type { Field, RestoredField } from "../bets/bets-table.ts";
import { RequestRows } from "../keys/request-rows.ts";
import type { LedgerFields } from "../ledger/ledger-table.ts";
import type { KernelState } from "../state.ts";
import { pagesUpTo, type StoredColumn, type Table, tablesOf } from "./tables.ts";

type OldColumn = FixedColumn | IntegerColumn;
type ColumnFactory = () => OldColumn;
/** Returns the value of a row, or undefined if it was never written. Callers ask for rows in ascending order. */
type Read = (row: number) => number | undefined;

const integer: ColumnFactory = () => new IntegerColumn();
const byte: ColumnFactory = () => new FixedColumn(Uint8Array);
const hash: ColumnFactory = () => new FixedColumn(Int32Array);

export interface Version9Tables {
  readonly tables: readonly Table[];
  /** Call it after all pages are restored. */
  readonly finish: () => void;
}

/** @param state for a restore, its row counts must be set already */
export function version9Tables(state: KernelState): Version9Tables {
  const [accounts, , , , ...others] = tablesOf(state) as readonly Table[] as [Table, ...Table[]];
  const old = new RequestRows(state.hasher, false);
  return {
    tables: [accounts, betsTable(state), ledgerTable(state), permanentKeysTable(state, old), ...others],
    finish: () => spread(state, old),
  };
}

function betsTable({ bets, ledger }: KernelState): Table {
  const { count } = bets;
  const column = (make: ColumnFactory, field: RestoredField): StoredColumn => {
    const read: Read = (bet) => (bet === 0 ? undefined : field.get(bet));
    return split(
      make,
      count + 1,
      () => read,
      (bet, value) => {
        if (bet > 0) field.set(bet, value);
      },
    );
  };
  const posting: RestoredField = {
    get: (bet) => bets.posting.get(bet),
    set: (bet, row) => {
      if (row > ledger.count) throw new CodecError("CODEC_MALFORMED", `bet ${bet} has no ledger row`);
      bets.posting.set(bet, row);
      ledger.stakes.add(row);
    },
  };
  return {
    columns: [
      column(integer, bets.game),
      column(byte, bets.outcome),
      column(integer, bets.stake),
      column(integer, bets.odds),
      column(integer, posting),
      column(integer, bets.previousOfGame),
    ],
    pages: pagesUpTo(count),
  };
}

function ledgerTable({ bets, ledger }: KernelState): Table {
  const { count, stakes, columns } = ledger;
  const column = (make: ColumnFactory, name: keyof LedgerFields): StoredColumn => {
    const freeze = (): Read => {
      const fields = ledger.joined({
        ...columns,
        account: frozen(columns.account),
        [name]: frozen(columns[name]),
      });
      return (row) => (fields.account.get(row) === 0 ? undefined : fields[name].get(row));
    };
    return split(make, count + 1, freeze, (row, value) => {
      const before = stakes.upTo(row);
      if (!stakes.has(row)) columns[name].set(row - before, value);
      // A stake stores neither cause nor reference: both follow from its bet.
      else if (name !== "cause" && name !== "reference") bets[name].set(before, value);
    });
  };
  return {
    columns: [
      column(() => new FixedColumn(Uint32Array), "account"),
      column(byte, "cause"),
      column(integer, "reference"),
      column(integer, "balance"),
      column(integer, "previous"),
      column(integer, "at"),
      column(integer, "index"),
    ],
    pages: pagesUpTo(count),
  };
}

/** @param old where restored rows wait until all of their columns are there */
function permanentKeysTable({ bets, requests }: KernelState, old: RequestRows): Table {
  const { permanent, permanentCount } = requests;
  const column = (
    make: ColumnFactory,
    ofBet: (bet: number) => number,
    others: FixedColumn | IntegerColumn,
    into: OldColumn,
  ) => {
    const freeze = (): Read => {
      const [own, references] = [frozen(others), frozen(permanent.reference)];
      const { next } = permanent;
      let bet = 0;
      let other = 0;
      // Merges both kinds of requests in the order of their ledger rows.
      return () => {
        do bet++;
        while (bet <= bets.count && !bets.isKeyed(bet));
        if (other < next && (bet > bets.count || references.get(other) < bets.posting.get(bet))) {
          bet--;
          return own.get(other++);
        }
        return ofBet(bet);
      };
    };
    return split(make, permanentCount, freeze, (row, value) => into.set(row, value));
  };
  return {
    columns: [
      column(hash, (bet) => bets.requestOf(bet).low, permanent.hash0, old.hash0),
      column(hash, (bet) => bets.requestOf(bet).high, permanent.hash1, old.hash1),
      column(hash, (bet) => bets.requestOf(bet).fingerprint, permanent.fingerprint, old.fingerprint),
      column(integer, (bet) => bet, permanent.reference, old.reference),
      column(byte, () => PLACE_BET, permanent.kind, old.kind),
    ],
    pages: permanentCount === 0 ? [] : pagesUpTo(Math.max(1, permanentCount - 1)),
  };
}

/** Moves restored request records into the rows of their bets, or into the table of permanent requests. */
function spread({ bets, requests: { permanent } }: KernelState, old: RequestRows): void {
  const count = permanent.next;
  permanent.next = 0;
  for (let row = 0; row < count; row++) {
    const [low, high, fingerprint] = [old.hash0.get(row), old.hash1.get(row), old.fingerprint.get(row)];
    const [kind, reference] = [old.kind.get(row), old.reference.get(row)];
    if (kind === PLACE_BET) bets.setRequest(reference, { low, high, fingerprint });
    else permanent.append(low, high, fingerprint, kind, reference, 0, 0, 0);
  }
}

/**
 * A column that exists only in snapshots. It is packed from the current tables, and restored into them.
 *
 * @param end the row after the last
 */
function split(
  make: ColumnFactory,
  end: number,
  freeze: () => Read,
  set: (row: number, value: number) => void,
): StoredColumn {
  return {
    freeze: () => {
      const read = freeze();
      const column = make();
      return (page) => {
        for (let row = page * PAGE_ROWS; row < Math.min(end, (page + 1) * PAGE_ROWS); row++) {
          const value = read(row);
          if (value !== undefined) column.set(row, value);
        }
        // How a page is packed depends only on the page before, so that one can be freed now.
        if (page > 0) column.dropPage(page - 1);
        return bytesOf(column.page(page));
      };
    },
    restorePage: (page, bytes) => {
      const column = make();
      column.restorePage(0, bytes);
      const first = page * PAGE_ROWS;
      for (let row = first; row < Math.min(end, first + PAGE_ROWS); row++) set(row, column.get(row - first));
    },
  };
}

/** A column as it is now, whatever is written to it later. */
function frozen(column: OldColumn): Field {
  const pages: readonly (FrozenPage | undefined)[] = column.freeze();
  return {
    get: (row) => {
      const page = pages[pageOf(row)] as PackedPage | Uint8Array | undefined;
      if (page === undefined) return 0;
      const place = row & PAGE_MASK;
      return "base" in page ? page.base + (page.values[place] as number) : (page[place] as number);
    },
  };
}
