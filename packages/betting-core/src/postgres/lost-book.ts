// Tells a lost book from a first start, by its trace and by its wallet's tables.

import { type BookTable, findTable, hasRecords, hasRows } from "./book-table.ts";
import { type Connection, withConnection } from "./connection.ts";
import { lockedTransaction } from "./locked-transaction.ts";
import { checkPool, type PostgresPool } from "./postgres-pool.ts";
import { type PostgresStorageOptions, readOptions } from "./storage-options.ts";
import { hasCurrentTrace, leaveTrace, type Trace, tracesOf } from "./trace.ts";
import { walletTablesOf } from "./wallet/wallet-tables.ts";

/** What a book has left outside its own table. */
interface Remains {
  readonly traces: readonly Trace[];
  readonly walletTables: readonly string[];
}

/** A table counts only with its own column, because the app may have one of that name. */
const FIND_WALLET_TABLES = `
  select attrelid::regclass::text as name
  from pg_attribute join pg_class on pg_class.oid = attrelid join pg_namespace on pg_namespace.oid = relnamespace
  where attname in ('picks', 'retry_at', 'cursor')
    and concat(quote_ident(nspname), '.', quote_ident(relname), ' ', attname) = any ($1)`;

async function remainsOf(connection: Connection, table: BookTable): Promise<Remains> {
  const columns = table.places
    .map(({ name }) => walletTablesOf(name))
    .flatMap(({ bets, owed, wallet }) => [`${bets} picks`, `${owed} retry_at`, `${wallet} cursor`]);
  const traces = await tracesOf(connection, table);
  const { rows } = await connection.query(FIND_WALLET_TABLES, [columns]);
  return { traces, walletTables: (rows as readonly { name: string }[]).map(({ name }) => name) };
}

/** @returns each object as `drop` names it */
function namesOf({ traces, walletTables }: Remains): string[] {
  return [...traces.map(({ name }) => `function ${name}`), ...walletTables.map((name) => `table ${name}`)];
}

/**
 * Whether the remains came with a copy of another database's schema. The role must be able to renew the trace, or the
 * book that begins here would keep the other's trace, and its own loss would pass as a first start too.
 */
async function isCopiedSchema(
  connection: Connection,
  table: BookTable,
  { traces, walletTables }: Remains,
): Promise<boolean> {
  if (!traces.every(({ madeIn }) => madeIn === "another database")) return false;
  if (!traces.some(({ isOwn, mayReplace }) => isOwn && mayReplace)) return false;
  // A book that was restored here keeps the other's trace until an opening. The statistics outlast its rows.
  const inserted = await connection.query("select where pg_stat_get_tuples_inserted(to_regclass($1)) > 0", [
    table.name,
  ]);
  if (inserted.rows.length > 0) return false;
  for (const name of walletTables) if (await hasRows(connection, name)) return false;
  return true;
}

/**
 * Says what an opening finds.
 *
 * @returns `loss` is why no new book may begin in this table
 */
export async function examine(
  pool: PostgresPool,
  table: BookTable,
  hasWallet: boolean,
): Promise<{ readonly loss?: string; readonly isCopy?: true; readonly needsTrace?: boolean }> {
  // A trace is committed with a record. So in this order, the first start of another instance is no loss.
  const remains = await withConnection(pool, (connection) => remainsOf(connection, table));
  const [left] = namesOf(remains);
  const isCopy =
    left !== undefined &&
    table.exists &&
    (await withConnection(pool, (connection) => isCopiedSchema(connection, table, remains)));
  if (await hasRecords(pool, table)) return { needsTrace: !hasCurrentTrace(remains.traces) };
  if (left === undefined) return {};
  if (isCopy) return { isCopy };
  const orFrom = hasWallet ? "" : ', or give the bytes of save() as the option "from"';
  return {
    loss: `${table.name} holds no book, but the ${left} is left from a lost book, or was copied from another database. If the book is lost, restore the database from a backup${orFrom}. If this database never had a book, or to begin anew, call forgetLostBook(pool) once, with the options of postgresStorage and as the owner of that ${left.split(" ")[0]}`,
  };
}

/** A book that was restored into another database must name that one, or its loss there would pass as a first start. */
export async function renewTrace(pool: PostgresPool, table: BookTable): Promise<void> {
  // A book also opens on a read-only server, or while its lock is busy. The first write then leaves the trace.
  await lockedTransaction(pool, table.key, (connection) => leaveTrace(connection, table)).catch(
    () => undefined,
  );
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
    if (table.exists && (await hasRows(connection, table.name))) return;
    const names = namesOf(await remainsOf(connection, table));
    for (const name of table.isGuarded ? [...names, `table ${table.name}`] : names)
      await connection.query(`drop ${name}`);
  });
}
