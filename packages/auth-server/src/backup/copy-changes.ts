// What has changed in the accounts since a batch of the journal. Like a whole copy, it is gzipped JSON, one value a line: a
// head, then for each table its changed keys with all the rows that they have now. A key without a row was deleted.
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { type Kysely, sql } from "kysely";
import { guarded } from "../storage/guard.ts";
import { sealBatch } from "../storage/journal/batches.ts";
import { keyColumnOf } from "../storage/journal/copied-tables.ts";
import { ANY_TABLE, UNSEALED } from "../storage/journal/entries.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { CHANGES_FORMAT, type Row, textOf } from "./lines.ts";

export interface ChangesHead {
  readonly changes: number;
  readonly at: number;
  /** They continue accounts that have everything up to one of these batches. */
  readonly after: readonly number[];
  readonly upTo: number;
}

export interface ChangedTable {
  readonly table: string;
  /** The column that the keys are values of. */
  readonly key: string;
  readonly keys: readonly string[];
  /** Empty if there are no rows. */
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

export interface Changes {
  /** Unencrypted. */
  readonly data: Uint8Array;
  readonly upTo: number;
  /** A whole copy from before this batch lacks changes that the journal could not name. */
  readonly wholeFrom: number;
}

/** Logins and refusals change only this table. They decide nothing, so they may wait for one another. */
const CAN_WAIT: keyof Schema = "user_audit";
/** More changes are left to a whole copy, which is not held in memory, and holds up no login. */
const ENTRIES_MAX = 20_000;
const KEYS_AT_ONCE = 32;

/**
 * Costs two small reads, because the backup asks several times a second.
 *
 * @param after the last batch that the caller has; without it, the journal's beginning
 * @returns "lost" if the journal does not have that batch
 */
export function lookForChanges(
  database: SqlDatabase,
  after: number | undefined,
): Promise<"none" | "can_wait" | "urgent" | "lost"> {
  const { queries } = database;
  return guarded(database, async () => {
    const first = await batchesFrom(queries, after).limit(sql.lit(1)).executeTakeFirst();
    if (first === undefined || first.id !== (after ?? first.id)) return "lost";
    const later = queries.selectFrom("journal_entries").select("table_name").where("batch", ">", first.id);
    const tables = await later.distinct().execute();
    if (tables.length === 0) return "none";
    return tables.every(({ table_name }) => table_name === CAN_WAIT) ? "can_wait" : "urgent";
  });
}

/** Reads the changed rows at one moment. With the accounts that they continue, they give the accounts of that moment. */
export async function copyChanges(
  database: SqlDatabase,
  after: number | undefined,
  now: number,
): Promise<Changes | "lost"> {
  await sealBatch(database, now);
  const transaction = database.queries.transaction();
  const view = database.kind === "mysql" ? transaction.setIsolationLevel("repeatable read") : transaction;
  const found = await guarded(database, () => view.execute((db) => changesIn(db, after)));
  if (found === undefined) return "lost";
  const { batches, tables, wholeFrom } = found;
  const upTo = Math.max(...batches);
  const head: ChangesHead = { changes: CHANGES_FORMAT, at: now, after: batches.slice(0, -1), upTo };
  return { data: await promisify(gzip)(textOf([head, ...tables])), upTo, wholeFrom };
}

function batchesFrom(db: Kysely<Schema>, first = 0) {
  return db.selectFrom("journal_batches").select("id").where("id", ">=", first).orderBy("id");
}

/** Unsealed entries count too, or the rows would be of two moments. The next batch brings them again. */
async function changesIn(db: Kysely<Schema>, after: number | undefined) {
  const batches = (await batchesFrom(db, after).execute()).map(({ id }) => id);
  const [first] = batches;
  if (first === undefined || first !== (after ?? first)) return undefined;
  const later = db.selectFrom("journal_entries").selectAll().where("batch", ">", first);
  const entries = await later.limit(sql.lit(ENTRIES_MAX + 1)).execute();
  if (entries.length > ENTRIES_MAX) return undefined;
  const byTable = Map.groupBy(entries, ({ table_name }) => table_name);
  const unnamed = (byTable.get(ANY_TABLE) ?? []).map(({ batch }) => (batch === UNSEALED ? 0 : batch));
  const tables: ChangedTable[] = [];
  for (const [table, own] of byTable) {
    const key = keyColumnOf(table);
    if (key !== undefined)
      tables.push(await rowsIn(db, table, key, [...new Set(own.map(({ row_key }) => row_key))]));
  }
  return { batches, tables, wholeFrom: Math.max(0, ...unnamed) };
}

async function rowsIn(db: Kysely<Schema>, table: string, key: string, keys: string[]): Promise<ChangedTable> {
  const found: Record<string, Row[number]>[] = [];
  for (let at = 0; at < keys.length; at += KEYS_AT_ONCE) {
    // One length keeps this one prepared statement for each table.
    const some = Array.from({ length: KEYS_AT_ONCE }, (_, place) => keys[at + place] ?? keys[at]);
    const query = sql<
      Record<string, Row[number]>
    >`select * from ${sql.id(table)} where ${sql.id(key)} in (${sql.join(some)})`;
    for (const row of (await query.execute(db)).rows) found.push(row);
  }
  return { table, key, keys, columns: Object.keys(found[0] ?? {}), rows: found.map(Object.values) };
}
