// Finds the table of a book, or creates it.

import { createHash } from "node:crypto";
import { type Connection, withConnection } from "./connection.ts";
import { lockedTransaction } from "./locked-transaction.ts";
import type { PostgresPool } from "./postgres-pool.ts";
import type { TableOptions } from "./storage-options.ts";
import { identifier, literal } from "./wallet/literals.ts";
import { GUARD } from "./wallet/wallet-tables.ts";

/** Where a table is, or would be. */
export interface Place {
  readonly schema: string;
  /** It is quoted and has its schema, so an app that changes `search_path` cannot redirect the book. */
  readonly name: string;
}

export interface BookTable extends Place {
  /** The key of its advisory lock. For the table `book` it is `hashtext('book')`, which the example of 0.9.0 takes too. */
  readonly key: number;
  readonly exists: boolean;
  /** Its book was begun with a wallet. */
  readonly isGuarded: boolean;
  /** Its own place, and those where the same options would have found a book too. */
  readonly places: readonly Place[];
}

/** All values come as text, because the app may have given `pg` its own parsers. */
interface Found extends Place {
  readonly key: string;
  readonly exists: Truth;
  readonly fits: Truth;
  readonly readable: Truth;
  readonly guarded: Truth;
}

type Truth = "true" | "false";

/** Migration tools drop the tables of `public` that the app's schema file lacks. */
const OWN_SCHEMA = "quorumbook";

/** The schema in which the `search_path` finds the table, and the one in which it would create it. */
const ON_PATH = `select current_schema()::text as first, current_setting('search_path') as path, current_user::text as role,
  (select nspname::text from pg_class join pg_namespace on pg_namespace.oid = relnamespace where pg_class.oid = to_regclass(quote_ident($1))) as found`;

/** It reads only the catalogs, so it needs no right to the schema. */
const FIND = `
  select $1::text as schema, name, (own.oid is not null)::text as exists,
    hashtext(coalesce(own.oid::regclass::text, case when $1 = current_schema() then quote_ident($2) else name end))::text as key,
    ((select count(*) from pg_attribute where attrelid = own.oid and attname in ('number', 'bytes')) = 2)::text as fits,
    (has_schema_privilege(relnamespace, 'usage') and has_table_privilege(own.oid, 'select'))::text as readable,
    exists (select from pg_constraint where conrelid = own.oid and conname = '${GUARD}')::text as guarded
  from concat(quote_ident($1::text), '.', quote_ident($2::text)) as name
    left join pg_class as own on relname = $2 and relnamespace = (select oid from pg_namespace where nspname = $1)`;

export const NO_NEW_BOOK =
  'and the option "mustExist" forbids a new book. Check the address of the database, or restore a backup. Leave the option out only for the very first start';

/** It needs no lock, and no right to create tables. */
export async function findTable(connection: Connection, options: TableOptions): Promise<BookTable> {
  const [table, named = options.schema] = options.table.split(".").reverse() as [string, string?];
  const find = async (schema: string): Promise<Found> =>
    (await connection.query(FIND, [schema, table])).rows[0] as Found;
  const hasBook = async ({ name, fits, readable }: Found): Promise<boolean> =>
    fits === "true" && (readable !== "true" || (await hasRows(connection, name)));
  const [{ first, found, path, role }] = (await connection.query(ON_PATH, [table])).rows as [
    Record<"first" | "found", string | null> & Record<"path" | "role", string>,
  ];
  const onPath = await find(found ?? first ?? "public");
  const schemas = named === undefined ? schemasOf(path, role) : [];

  // The path skips a dropped schema or table, and would lead a tenant to a new book, or to somebody else's.
  for (const schema of schemas) {
    if (schema === found || schema === "public") break;
    const skipped = await find(schema);
    if (await hasTrace(connection, skipped)) return tableOf(skipped, []);
  }
  if (first === null && schemas.length > 0 && !schemas.includes("public"))
    throw new Error(`the search_path ${path} has no schema that exists and that this role may use`);

  // Another `search_path`, such as a tenant's, keeps its own book.
  if (named === undefined && (first ?? "public") !== "public") return tableOf(onPath, []);
  if (named === undefined) {
    const own = await find(OWN_SCHEMA);
    const [isOnPath, isInOwn] = [await hasBook(onPath), await hasBook(own)];
    if (isOnPath && isInOwn && onPath.name !== own.name)
      throw new Error(
        `there are two books, in ${onPath.name} and in ${own.name}. Choose one with the option "schema"`,
      );
    // The database's owner may have created an empty table for a role that cannot.
    const staysOnPath = isOnPath || (onPath.fits === "true" && own.exists === "false");
    if (!staysOnPath && own.exists === "false" && role === OWN_SCHEMA && schemas[0] === role)
      throw new Error(
        `its schema would have the name of your role, ${role}, so PostgreSQL would create your app's tables there too. Name another, as in { schema: "bets" }`,
      );
    return staysOnPath ? tableOf(onPath, [own]) : tableOf(own, [onPath]);
  }

  const own = await find(named);
  if (options.schema === undefined || (await hasBook(own))) return tableOf(own, []);
  // An app that adds the option `schema` to an existing call would otherwise start again with an empty book.
  const others = [onPath, await find(named === "public" ? OWN_SCHEMA : "public")];
  for (const other of others)
    if (await hasBook(other))
      throw new Error(
        `it would begin a second, empty book next to the one in ${other.name}. To keep using that book, leave the option "schema" out, or stop all instances and move its table into the schema. To have both books, give the new one another name with the option "table"`,
      );
  return tableOf(own, named === "public" || named === OWN_SCHEMA ? others : []);
}

/** Returns all that a `search_path` names, also the schemas that do not exist. */
function schemasOf(path: string, role: string): string[] {
  return [...path.matchAll(/"((?:[^"]|"")*)"|[^\s,]+/g)]
    .map(([name, quoted]) => quoted?.replaceAll('""', '"') ?? name.toLowerCase())
    .map((name) => (name === "$user" ? role : name))
    .filter((name) => name !== "" && name !== "pg_catalog" && name !== "pg_temp");
}

/** Returns the name of the function that a book in this place leaves as its trace. */
export function traceOf({ name }: Place): string {
  return `quorumbook_trace_${createHash("sha256").update(name).digest("hex").slice(0, 16)}`;
}

async function hasTrace(connection: Connection, place: Place): Promise<boolean> {
  return (await connection.query("select from pg_proc where proname = $1", [traceOf(place)])).rows.length > 0;
}

function tableOf(found: Found, others: readonly Place[]): BookTable {
  const { schema, name, key, exists, fits, guarded } = found;
  if (exists === "true" && fits !== "true")
    throw new Error(
      'it lacks the columns number and bytes. If it is the app\'s own, name another with the option "table"',
    );
  const places = [found, ...others];
  return { schema, name, key: Number(key), exists: exists === "true", isGuarded: guarded === "true", places };
}

export async function createTable(
  pool: PostgresPool,
  table: BookTable,
  options: TableOptions,
): Promise<void> {
  await lockedTransaction(pool, table.key, async (connection) => {
    if (table.schema === OWN_SCHEMA || !options.table.includes("."))
      await createSchema(connection, table.schema);
    await connection.query(
      `create table if not exists ${table.name} (number bigint primary key, bytes bytea not null)`,
    );
  });
}

/** Whether the table exists by now, and has a record. */
export function hasRecords(pool: PostgresPool, { name }: Place): Promise<boolean> {
  return withConnection(pool, async (connection) => {
    const { rows } = await connection.query("select where to_regclass($1) is not null", [name]);
    return rows.length > 0 && (await hasRows(connection, name));
  });
}

export async function hasRows(connection: Connection, name: string): Promise<boolean> {
  return (await connection.query(`select from ${name} limit 1`)).rows.length > 0;
}

/** `create schema if not exists` needs the right to create one even if it exists, and fails in a race with another book's start. */
async function createSchema(connection: Connection, schema: string): Promise<void> {
  const { rows } = await connection.query(
    `select from pg_advisory_xact_lock(hashtext('create schema'), hashtext(${literal(schema)}));
     select from pg_namespace where nspname = ${literal(schema)}`,
  );
  if (rows.length > 0) return;
  try {
    await connection.query(`create schema ${identifier(schema)}`);
  } catch (cause) {
    throw new Error(
      `its schema could not be created (${(cause as Error).message}). Let the database's owner run: create schema "${schema}" authorization YOUR_APPS_ROLE.`,
      { cause },
    );
  }
}
