// Translates errors of the database driver into StoreError.
import { setTimeout as pause } from "node:timers/promises";
import { type CompiledQuery, type Kysely, sql, type Transaction } from "kysely";
import { StoreError } from "../errors.ts";
import { addTurnTable, inTurn, lacksTurnTable, LostTurn } from "./galera/turn.ts";
import type { Schema, SqlDatabase } from "./schema.ts";

/** Retries of a transaction after a deadlock. */
const DEADLOCK_RETRIES = 3;
/** On Galera, all transactions of two servers conflict. Pauses of random length let each get through. */
const GALERA_RETRIES = 30;
const GALERA_PAUSE_MS_MAX = 50;
/** MySQL ends a transaction after this many seconds without a statement. */
const SILENCE_S_MAX = 15;
export const LIMIT_SILENCE = `set session wait_timeout = ${SILENCE_S_MAX}`;
/** On Galera, a transaction that falls silent just before its commit holds up all others. */
const LIMIT_SILENCE_ON_GALERA = "set session wait_timeout = 5";
export const ALLOW_SILENCE = "set session wait_timeout = default";

/** Runs `work` as one transaction: all of it is durable on return, or none of it happened. */
export async function inTransaction<Result>(
  database: SqlDatabase,
  work: (trx: Transaction<Schema>) => Promise<Result>,
): Promise<Result> {
  return await guarded(database, () =>
    database.kind === "sqlite" ? database.queries.transaction().execute(work) : runOnServer(database, work),
  );
}

/**
 * A transaction whose statements are known beforehand: the rest runs only if the first changes a row. On SQLite it holds
 * no lock while this thread is busy, and shares its sync with others. It suits only tables that a backup leaves out.
 *
 * @returns whether the first statement has changed a row
 */
export async function claim(
  database: SqlDatabase,
  condition: CompiledQuery,
  writes: readonly CompiledQuery[],
): Promise<boolean> {
  const { claimAtOnce } = database;
  if (claimAtOnce !== undefined) return await guarded(database, () => claimAtOnce(condition, writes));
  return await inTransaction(database, async (trx) => {
    const { numAffectedRows = 0n } = await trx.executeQuery(condition);
    if (numAffectedRows === 0n) return false;
    for (const write of writes) await trx.executeQuery(write);
    return true;
  });
}

/**
 * A machine that loses its power closes no connection. Its open transaction would keep its rows locked for hours, and
 * the other machines could not change them. So the database is told to hang up on a transaction that falls silent.
 */
async function runOnServer<Result>(
  database: SqlDatabase,
  work: (trx: Transaction<Schema>) => Promise<Result>,
): Promise<Result> {
  return await database.queries.connection().execute(async (connection) => {
    await sql
      .raw(database.isGalera?.() === true ? LIMIT_SILENCE_ON_GALERA : LIMIT_SILENCE)
      .execute(connection);
    try {
      return await repeatAfterConflicts(database, connection, work);
    } finally {
      // In the pool, and for a backup, a connection may be silent. This fails only if it is closed, and changes no outcome.
      await sql
        .raw(ALLOW_SILENCE)
        .execute(connection)
        .catch(() => undefined);
    }
  });
}

/**
 * Only a conflict is repeated, and only on the same connection. A Galera server that loses its majority during a commit may
 * report a deadlock although the others commit. That server refuses the repeat, where another would do the work twice.
 */
async function repeatAfterConflicts<Result>(
  database: SqlDatabase,
  connection: Kysely<Schema>,
  work: (trx: Transaction<Schema>) => Promise<Result>,
): Promise<Result> {
  const isGalera = database.isGalera?.() === true;
  for (let retries = isGalera ? GALERA_RETRIES : DEADLOCK_RETRIES; ; retries -= 1) {
    try {
      return await connection.transaction().execute((trx) => (isGalera ? inTurn(trx, work) : work(trx)));
    } catch (error) {
      if (retries === 0) throw error;
      if (lacksTurnTable(error)) await addTurnTable(connection);
      else if (!(error instanceof LostTurn || database.isDeadlock(error))) throw error;
      if (isGalera) await pause(Math.random() * GALERA_PAUSE_MS_MAX);
    }
  }
}

/** Runs `work`; what the driver throws comes out as {@link StoreError}. */
export async function guarded<Result>(database: SqlDatabase, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof StoreError) throw error;
    throw database.toStoreError(error) ?? error;
  }
}
