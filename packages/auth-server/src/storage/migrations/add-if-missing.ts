// Schema changes that are safe to repeat. DDL commits at once, so a migration runs again after a crash.
import { type Kysely, sql } from "kysely";
import type { SqlDatabase } from "../schema.ts";

/** Adds those columns that the table does not have yet: name and definition. */
export async function addColumns(
  db: Kysely<unknown>,
  table: string,
  columns: Readonly<Record<string, string>>,
): Promise<void> {
  const tables = await db.introspection.getTables();
  const existing = new Set(tables.find(({ name }) => name === table)?.columns.map(({ name }) => name));
  for (const [name, definition] of Object.entries(columns)) {
    if (!existing.has(name))
      await sql.raw(`alter table ${table} add column ${name} ${definition}`).execute(db);
  }
}

/** Creates the index unless it exists. */
export async function addIndex(
  db: Kysely<unknown>,
  kind: SqlDatabase["kind"],
  table: string,
  ...columns: readonly string[]
): Promise<void> {
  const name = [table, ...columns].join("_");
  // MySQL has no "if not exists" for an index.
  if (kind === "mysql" && (await hasIndexInMysql(db, table, name))) return;
  const ifNotExists = kind === "mysql" ? "" : "if not exists";
  await sql.raw(`create index ${ifNotExists} ${name} on ${table} (${columns.join(", ")})`).execute(db);
}

async function hasIndexInMysql(db: Kysely<unknown>, table: string, name: string): Promise<boolean> {
  const found = await sql`select 1 from information_schema.statistics
    where table_schema = database() and table_name = ${table} and index_name = ${name}`.execute(db);
  return found.rows.length > 0;
}
