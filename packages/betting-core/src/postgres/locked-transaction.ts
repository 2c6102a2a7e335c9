// A transaction that holds a book's advisory lock. It keeps no state in the session, so it works behind PgBouncer in transaction mode.

import { warn } from "../bookmaker/warn.ts";
import { SILENCE_SECONDS_MAX } from "./bounded.ts";
import { type Connection, isLockTimeout, withConnection } from "./connection.ts";
import type { PostgresPool, QueryResult } from "./postgres-pool.ts";

/** One wait for a lock. After it, the waiter looks for a lost holder, and lets the app have the connection. */
const ATTEMPT_SECONDS = 3;
/** This outlasts a lost holder, so a write that waits behind one succeeds. */
const WAIT_SECONDS_MAX = SILENCE_SECONDS_MAX + 5;

/** The app's `statement_timeout` is meant for its own queries. These settings end with the transaction. */
export const SET_TIMEOUTS: string = `select from set_config('statement_timeout', '0', true) as a,
  set_config('lock_timeout', '${ATTEMPT_SECONDS}s', true) as b`;

/**
 * With a stricter isolation level, the holder would miss what was written while it waited. Without `synchronous_commit`, a crash
 * of PostgreSQL would lose bets that it has confirmed. The settings are one statement, because `pg` spends time on each result.
 */
const BEGIN = `begin isolation level read committed; ${SET_TIMEOUTS},
  set_config('idle_in_transaction_session_timeout', '${SILENCE_SECONDS_MAX}s', true) as c,
  set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true) as d`;

/**
 * Runs `work` once, and resolves only if PostgreSQL has confirmed the commit.
 *
 * @param key the advisory lock, a signed integer of 32 bits
 * @param first a statement that runs as soon as the lock is granted, in the same round trip. `work` gets its result
 */
export async function lockedTransaction<Result>(
  pool: PostgresPool,
  key: number,
  work: (connection: Connection, first: QueryResult) => Promise<Result>,
  first = "",
): Promise<Result> {
  const deadline = performance.now() + WAIT_SECONDS_MAX * 1000;
  do {
    const committed = await withConnection(pool, async (connection) => {
      const begun = await begin(connection, key, first);
      if (begun !== undefined)
        return { result: await commitAfter(connection, () => work(connection, begun)) };
      await terminateLostHolder(connection, key);
      return undefined;
    });
    if (committed !== undefined) return committed.result;
  } while (performance.now() < deadline);
  throw new Error(`other connections have held the book's advisory lock ${key} for ${WAIT_SECONDS_MAX} s`);
}

/** @returns undefined if the lock was not granted in time. No transaction is open then */
async function begin(connection: Connection, key: number, first: string): Promise<QueryResult | undefined> {
  try {
    return await connection.query(`${BEGIN}; select from pg_advisory_xact_lock(${key}); ${first}`);
  } catch (error) {
    if (!isLockTimeout(error)) throw error;
    await connection.query("rollback");
    return undefined;
  }
}

async function commitAfter<Result>(connection: Connection, work: () => Promise<Result>): Promise<Result> {
  let result: Result;
  try {
    result = await work();
  } catch (error) {
    // If this fails, the connection is closed, which rolls back too.
    await connection.query("rollback").catch(() => undefined);
    throw error;
  }
  // After a failed statement, PostgreSQL responds to `commit` with ROLLBACK, and with no error.
  const { command } = await connection.query("commit");
  if (command !== "COMMIT") throw new Error(`PostgreSQL has responded to the commit with ${command}`);
  return result;
}

/**
 * PostgreSQL ends an idle transaction by itself, but not one whose client is lost in the middle of a record.
 *
 * One statement finds and terminates the holder, because behind PgBouncer its backend serves other clients as soon as the
 * transaction ends. A holder that waits for the disk, a standby or a table is not lost, and an idle session with this lock is no book's.
 */
async function terminateLostHolder(connection: Connection, key: number): Promise<void> {
  const { rowCount } = await connection.query(`
    select pg_terminate_backend(pid) from pg_locks join pg_stat_activity using (pid)
    where locktype = 'advisory' and granted and database = datid and datname = current_database()
      and classid = ${key < 0 ? 0xffffffff : 0} and objid = ${key >>> 0} and objsubid = 1
      and state in ('active', 'idle in transaction') and wait_event_type = 'Client'
      and state_change < now() - interval '${SILENCE_SECONDS_MAX} s'`);
  if (rowCount !== 0)
    warn(
      `Another instance had stalled for ${SILENCE_SECONDS_MAX} s with the book's lock, so its connection was terminated. No acknowledged write is lost.`,
    );
}
