// Finds the table of a book, or creates it.

import { withConnection } from "./connection.ts";
import { lockedTransaction } from "./locked-transaction.ts";
import type { PostgresPool } from "./postgres-pool.ts";

export interface BookTable {
  /** It is quoted and has its schema, so an app that changes `search_path` cannot redirect the book. */
  readonly name: string;
  /** The key of its advisory lock. For the table `book` it is `hashtext('book')`, which the example of 0.9.0 takes too. */
  readonly key: number;
}

interface Found {
  readonly name: string | null;
  /** The app may have given `pg` its own parser for integers. */
  readonly key: unknown;
  readonly fits: boolean;
}

const FIND = `
  select quote_ident(nspname) || '.' || quote_ident(relname) as name, hashtext(coalesce(found::text, $2)) as key,
    (select count(*) from pg_attribute where attrelid = found and attname in ('number', 'bytes')) = 2 as fits
  from to_regclass($1) as found
    left join pg_class on pg_class.oid = found left join pg_namespace on pg_namespace.oid = relnamespace`;

/** It needs no lock, and no right to create tables, once the table exists. @param given `table` or `schema.table` */
export async function openTable(pool: PostgresPool, given: string): Promise<BookTable> {
  const quoted = `"${given.replace(".", '"."')}"`;
  const find = async (): Promise<Found> =>
    (await withConnection(pool, (connection) => connection.query(FIND, [quoted, given]))).rows[0] as Found;
  let found = await find();
  if (found.name === null) {
    await lockedTransaction(pool, Number(found.key), (connection) =>
      connection.query(
        `create table if not exists ${quoted} (number bigint primary key, bytes bytea not null)`,
      ),
    );
    found = await find();
  }
  if (found.name === null || !found.fits)
    throw new Error(
      'it lacks the columns number and bytes. If it is the app\'s own, name another with the option "table"',
    );
  return { name: found.name, key: Number(found.key) };
}
