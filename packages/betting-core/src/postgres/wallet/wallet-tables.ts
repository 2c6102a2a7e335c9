// The wallet's three tables, which lie next to the book's own. The README documents the columns of `bets` and `owed`.

import type { BetRow } from "../../bookmaker/wallet/wallet.ts";
import { jsonLiteral, literal } from "./literals.ts";

export interface WalletTables {
  readonly book: string;
  readonly bets: string;
  readonly owed: string;
  /** Its one row has the place in the change feed up to which the wallet is paid. */
  readonly wallet: string;
}

export const GUARD = "this_book_needs_its_wallet";
/** The book's table refuses the records of any transaction without this setting. */
export const PASS_GUARD = "set local quorumbook.wallet = 'on'";

/** @param book a name with its schema, which may end in a quote */
export function walletTablesOf(book: string): WalletTables {
  const sibling = (suffix: string): string => book.replace(/"?$/, (quote) => `_${suffix}${quote}`);
  return { book, bets: sibling("bets"), owed: sibling("owed"), wallet: sibling("wallet") };
}

/** Begins a wallet in tables that exist already, as after a copy of a schema. It fails if one has begun there. */
export function beginWallet({ wallet }: WalletTables, cursor: string): string {
  return `insert into ${wallet} (cursor) values (${literal(cursor)})`;
}

/** The guard is `not valid`, so that `pg_dump` restores it after the rows. */
export function createTables(tables: WalletTables, cursor: string): string {
  const { book, bets, owed, wallet } = tables;
  return `
    create table ${bets} (id text primary key, customer text not null, key text, picks jsonb not null,
      stake_cents bigint not null, status text not null, payout_cents bigint, placed_at timestamptz not null);
    create index on ${bets} (customer);
    create table ${owed} (customer text primary key, cents bigint not null, reason text not null,
      since timestamptz not null, attempts integer not null, retry_at timestamptz not null);
    create table ${wallet} (id integer primary key default 1, cursor text not null);
    ${beginWallet(tables, cursor)};
    alter table ${book} add constraint ${GUARD}
      check (current_setting('quorumbook.wallet', true) is not distinct from 'on') not valid`;
}

/** It has a row if the guard stands. */
export function selectGuard({ book }: WalletTables): string {
  return `select from pg_constraint where conrelid = to_regclass(${literal(book)}) and conname = '${GUARD}'`;
}

export function storeBets({ bets }: WalletTables, rows: readonly BetRow[]): string {
  const values = rows.map(
    ({ id, customer, key, picks, stakeCents, status, payoutCents, placedAt }) =>
      `('${id}', ${literal(customer)}, ${key === undefined ? "null" : literal(key)}, ${jsonLiteral(picks)},
      ${stakeCents}, '${status}', ${payoutCents ?? "null"}, '${placedAt.toISOString()}')`,
  );
  return `insert into ${bets} (id, customer, key, picks, stake_cents, status, payout_cents, placed_at)
    values ${values.join(", ")}
    on conflict (id) do update set picks = excluded.picks, status = excluded.status, payout_cents = excluded.payout_cents`;
}
