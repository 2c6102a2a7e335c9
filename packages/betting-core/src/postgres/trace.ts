// A book leaves a trace outside its tables, so that its loss does not look like a first start. The trace is a function,
// because migration tools drop only the tables that they do not know.
//
// Tools that copy a schema without its rows copy that function too. So its body names the database that had the book:
//
//   select E'{"table":"quorumbook.book","database":"16384","cluster":"7421…"}'
//
// These are the database's oid and the cluster's system identifier, which is null if the role may not read it. The
// trace of release 2.0.0 has a sentence instead, and so may be that of any database.

import { type BookTable, traceOf } from "./book-table.ts";
import type { Connection } from "./connection.ts";
import { identifier, literal } from "./wallet/literals.ts";

export interface Trace {
  /** As `drop function` names it. */
  readonly name: string;
  readonly schema: string;
  /** Whether it is from the table's own place, and not from another where the same options would find a book. */
  readonly isOwn: boolean;
  readonly madeIn: "this database" | "another database" | "unknown";
  readonly mayReplace: boolean;
}

interface Identity {
  readonly database: string;
  readonly cluster: string | null;
}

const FIND_TRACES = `
  select pg_proc.oid::regprocedure::text as name, nspname::text as schema, proname::text, prosrc as body,
    (pg_has_role(proowner, 'usage') and has_schema_privilege(pronamespace, 'create'))::text as replaceable
  from pg_proc join pg_namespace on pg_namespace.oid = pronamespace where proname = any ($1)`;
const FIND_DATABASE = `
  select oid::text as database,
    coalesce(has_function_privilege(to_regprocedure('pg_control_system()'), 'execute'), false)::text as readable
  from pg_database where datname = current_database()`;

export async function tracesOf(connection: Connection, table: BookTable): Promise<Trace[]> {
  const { rows } = await connection.query(FIND_TRACES, [table.places.map(traceOf)]);
  if (rows.length === 0) return [];
  const here = await identityOf(connection);
  return (rows as readonly Record<"name" | "schema" | "proname" | "body" | "replaceable", string>[]).map(
    ({ name, schema, proname, body, replaceable }) => ({
      name,
      schema,
      isOwn: proname === traceOf(table),
      madeIn: originOf(body, here),
      mayReplace: replaceable === "true",
    }),
  );
}

export function hasCurrentTrace(traces: readonly Trace[]): boolean {
  return traces.some(({ isOwn, madeIn }) => isOwn && madeIn === "this database");
}

/**
 * Joins a transaction, and leaves a trace that names this database. A new one prefers `public`, which outlasts the book's
 * schema. A role may be able to use neither.
 */
export async function leaveTrace(connection: Connection, table: BookTable): Promise<void> {
  const traces = await tracesOf(connection, table);
  if (hasCurrentTrace(traces)) return;
  const text = JSON.stringify({ table: table.name, ...(await identityOf(connection)) });
  const older = traces.filter(({ isOwn }) => isOwn).map(({ schema }) => schema);
  for (const schema of new Set([...older, "public", table.schema])) {
    const result = await connection.attempt(
      `savepoint trace; create or replace function ${identifier(schema)}.${traceOf(table)}() returns text language sql as ${literal(`select ${literal(text)}`)}; release trace`,
    );
    if (!(result instanceof Error)) return;
    await connection.query("rollback to trace; release trace");
  }
}

async function identityOf(connection: Connection): Promise<Identity> {
  const [{ database, readable }] = (await connection.query(FIND_DATABASE)).rows as [
    Record<"database" | "readable", string>,
  ];
  if (readable !== "true") return { database, cluster: null };
  const { rows } = await connection.query(
    "select system_identifier::text as cluster from pg_control_system()",
  );
  return { database, cluster: (rows[0] as { cluster: string }).cluster };
}

/** Only a number that both sides know can tell two databases apart. */
function originOf(body: string, here: Identity): Trace["madeIn"] {
  const [, database, cluster] = /"database":"(\d+)","cluster":(?:"(-?\d+)"|null)\}'$/.exec(body.trim()) ?? [];
  if (database === undefined) return "unknown";
  const isOtherCluster = cluster !== undefined && here.cluster !== null && cluster !== here.cluster;
  return database !== here.database || isOtherCluster ? "another database" : "this database";
}
