// A book leaves a trace outside its tables, so that its loss does not look like a first start. The trace is a function,
// because migration tools drop only the tables that they do not know.

import { type BookTable, findTable, hasRecords, hasTrace, traceOf } from "./book-table.ts";
import { type Connection, withConnection } from "./connection.ts";
import { lockedTransaction } from "./locked-transaction.ts";
import { checkPool, type PostgresPool } from "./postgres-pool.ts";
import { type PostgresStorageOptions, readOptions } from "./storage-options.ts";
import { identifier, literal } from "./wallet/literals.ts";
import { walletTablesOf } from "./wallet/wallet-tables.ts";

/** A table counts only with its own column, because the app may have one of that name. */
const FIND_TRACES = `
  select 'function ' || oid::regprocedure as trace from pg_proc where proname = any ($1)
  union all
  select 'table ' || attrelid::regclass
  from pg_attribute join pg_class on pg_class.oid = attrelid join pg_namespace on pg_namespace.oid = relnamespace
  where attname in ('picks', 'retry_at', 'cursor')
    and concat(quote_ident(nspname), '.', quote_ident(relname), ' ', attname) = any ($2)`;

/** @returns each trace as `drop` names it */
async function tracesOf(connection: Connection, { places }: BookTable): Promise<string[]> {
  const columns = places
    .map(({ name }) => walletTablesOf(name))
    .flatMap(({ bets, owed, wallet }) => [`${bets} picks`, `${owed} retry_at`, `${wallet} cursor`]);
  const { rows } = await connection.query(FIND_TRACES, [places.map(traceOf), columns]);
  return (rows as readonly { trace: string }[]).map(({ trace }) => trace);
}

/** Joins the transaction of a write. It prefers `public`, which outlasts the book's schema. A role may be able to use neither. */
export async function leaveTrace(connection: Connection, table: BookTable): Promise<void> {
  if (await hasTrace(connection, table)) return;
  for (const schema of new Set(["public", table.schema])) {
    const body = literal(`select ${literal(`${table.name} holds a book of Quorumbook`)}`);
    const result = await connection.attempt(
      `savepoint trace; create function ${identifier(schema)}.${traceOf(table)}() returns text language sql as ${body}; release trace`,
    );
    if (!(result instanceof Error)) return;
    await connection.query("rollback to trace; release trace");
  }
}

/** @returns why no new book may begin in this table, or undefined */
export async function lossOf(
  pool: PostgresPool,
  table: BookTable,
  hasWallet: boolean,
): Promise<string | undefined> {
  // A trace is committed with a record. So in this order, the first start of another instance is no loss.
  const [trace] = await withConnection(pool, (connection) => tracesOf(connection, table));
  if (trace === undefined || (await hasRecords(pool, table))) return undefined;
  const orFrom = hasWallet ? "" : ', or give the bytes of save() as the option "from"';
  return `${table.name} holds no book, but the ${trace} is left from a lost book. Restore the database from a backup${orFrom}. To begin anew, as in a test, first call forgetLostBook(pool) with the options of postgresStorage`;
}

/**
 * Lets a new book begin where one was lost or dropped. It removes that book's trace, and what is left of its wallet's tables.
 * It does nothing while the book exists.
 *
 * @param options those of `postgresStorage`
 */
export async function forgetLostBook(
  pool: PostgresPool,
  options: PostgresStorageOptions = {},
): Promise<void> {
  checkPool(pool);
  const given = readOptions(options);
  const table = await withConnection(pool, (connection) => findTable(connection, given));
  await lockedTransaction(pool, table.key, async (connection) => {
    if (table.exists && (await connection.query(`select from ${table.name} limit 1`)).rows.length > 0) return;
    const traces = await tracesOf(connection, table);
    for (const trace of table.isGuarded ? [...traces, `table ${table.name}`] : traces)
      await connection.query(`drop ${trace}`);
  });
}
