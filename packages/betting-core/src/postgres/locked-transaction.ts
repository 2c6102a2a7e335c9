// A transaction that holds a book's advisory lock. It keeps no state in the session, so it works behind PgBouncer in transaction mode.

import { ReadOnlyError } from "../bookmaker/storage/storage-extension.ts";
import { warn } from "../bookmaker/warn.ts";
import { SILENCE_SECONDS_MAX } from "./bounded.ts";
import { type Connection, isLockTimeout, withConnection } from "./connection.ts";
import type { PostgresPool, QueryResult } from "./postgres-pool.ts";

/** One wait for a lock. After it, the waiter looks for a lost holder, and lets the app have the connection. */
const ATTEMPT_SECONDS = 3;
/** This outlasts a lost holder, so a write that waits behind one succeeds. */
const WAIT_SECONDS_MAX = SILENCE_SECONDS_MAX + 5;

/**
 * The app's timeouts are meant for its own queries. These settings end with the transaction.
 *
 * Until a table is analysed, the planner expects so many rows that it would compile each read. Older servers lack the last two settings.
 */
export const OWN_SETTINGS: string = `set_config('statement_timeout', '0', true),
  set_config('lock_timeout', '${ATTEMPT_SECONDS}s', true),
  ${turnedOff("jit")}, ${turnedOff("transaction_timeout")}`;

export const RESTORE_TIMEOUTS: string = `set local statement_timeout = 0; set local lock_timeout = '${ATTEMPT_SECONDS}s'`;

export const IS_WRITABLE = "current_setting('transaction_read_only') = 'off'";

/**
 * With a stricter isolation level, the holder would miss what was written while it waited. Without `synchronous_commit`, a crash
 * of PostgreSQL would lose bets that it has confirmed. Without warnings, a cancelled commit would look like a confirmed one.
 * The settings are one statement, because `pg` spends time on each result, and one call, because a join of several is slow to plan.
 */
const BEGIN = `begin isolation level read committed; select from concat(${OWN_SETTINGS},
  set_config('idle_in_transaction_session_timeout', '${SILENCE_SECONDS_MAX}s', true),
  set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true),
  set_config('client_min_messages', 'warning', true))`;

/** The function of PostgreSQL that waits for a synchronous standby. Unlike a message, its name is never translated. */
const STANDBY_WAIT = "SyncRepWaitForLSN";

/**
 * Runs `work` once, and resolves only if PostgreSQL has confirmed the commit.
 *
 * @param key the advisory lock, a signed integer of 32 bits
 * @param first statements that run as soon as the lock is granted, in the same round trip. `work` gets their results, and
 * the clock of PostgreSQL
 * @throws ReadOnlyError before `work` has run
 */
export async function lockedTransaction<Result>(
  pool: PostgresPool,
  key: number,
  work: (connection: Connection, first: readonly QueryResult[], time: () => number) => Promise<Result>,
  first = "",
): Promise<Result> {
  const deadline = performance.now() + WAIT_SECONDS_MAX * 1000;
  do {
    const committed = await withConnection(pool, async (connection) => {
      const begun = await begin(connection, key, first);
      if (begun !== undefined)
        return { result: await commitAfter(connection, () => work(connection, begun.results, begun.time)) };
      await terminateLostHolder(connection, key);
      return undefined;
    });
    if (committed !== undefined) return committed.result;
  } while (performance.now() < deadline);
  throw new Error(`other connections have held the book's advisory lock ${key} for ${WAIT_SECONDS_MAX} s`);
}

interface Begun {
  readonly results: readonly QueryResult[];
  readonly time: () => number;
}

/** @returns undefined if the lock was not granted in time. No transaction is open then */
async function begin(connection: Connection, key: number, first: string): Promise<Begun | undefined> {
  const sentAt = performance.now();
  let results: readonly QueryResult[];
  try {
    results = await connection.queryAll(
      `${BEGIN}; select date_part('epoch', now())::text as seconds from pg_advisory_xact_lock(${key}) where ${IS_WRITABLE}; ${first}`,
    );
  } catch (error) {
    if (!isLockTimeout(error)) throw error;
    await connection.query("rollback");
    return undefined;
  }
  const [locked, ...ofFirst] = results.slice(2);
  const row = locked!.rows[0] as { seconds: string } | undefined;
  if (row !== undefined)
    return { results: ofFirst, time: () => Number(row.seconds) * 1000 + performance.now() - sentAt };
  await connection.query("rollback").catch(() => undefined);
  // After a failover, only a new connection finds the new primary.
  connection.release(true);
  throw new ReadOnlyError("the database is read-only");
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
  const { command, notices } = await connection.commit();
  if (command !== "COMMIT") throw new Error(`PostgreSQL has responded to the commit with ${command}`);
  // If the wait for the standby is cancelled, the response is COMMIT, and only a warning shows the difference.
  const cancelled = notices.find(({ routine }) => routine === STANDBY_WAIT);
  if (cancelled !== undefined)
    throw new Error(`the synchronous standby has not confirmed the commit (${cancelled.message})`);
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

function turnedOff(setting: string): string {
  return `case when current_setting('${setting}', true) is not null then set_config('${setting}', '0', true) end`;
}
