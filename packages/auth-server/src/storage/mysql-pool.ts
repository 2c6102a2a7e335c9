// The connections to one server, with a limit on every wait.
import type { MysqlPool, MysqlPoolConnection } from "kysely";
import type { Pool, PoolConnection } from "mysql2";
import { StoreError } from "../errors.ts";
import { codeOf, NO_ROOM, numberOf, READ_ONLY } from "./mysql-errors.ts";

/** The longest wait for a connection. With one query it stays below the 7 s that the entry point waits. */
const WAIT_TIMEOUT_MS = 2_000;
/** After this time the database counts as hung, and the connection is closed. */
const QUERY_TIMEOUT_MS = 4_000;
/** A migration of a large table takes minutes, and a second server waits for its lock. */
const MIGRATION = /^(?:(?:create|alter|drop) |select get_lock)/;
const MIGRATION_TIMEOUT_MS = 3_600_000;

export interface PreparedPool extends MysqlPool {
  /** Later queries get new connections. */
  retireAll(): void;
}

/**
 * Adapts the pool to Kysely. Queries with values use prepared statements.
 *
 * @param onRefused hears of each write that the server refuses because it is read-only or full
 */
export function prepared(pool: Pool, onRefused?: (error: unknown) => void): PreparedPool {
  const adapted = new WeakMap<PoolConnection, MysqlPoolConnection>();
  // After a switch-over, open connections stay with the old primary, and only new ones reach its successor. So a refused
  // write retires all connections. Each is closed when its turn comes, which disturbs no running query.
  let current = new WeakSet<PoolConnection>();
  const retireAll = (): void => void (current = new WeakSet());
  const onError = (error: unknown): void => {
    const number = numberOf(error) ?? 0;
    if (READ_ONLY.has(number)) retireAll();
    if (READ_ONLY.has(number) || NO_ROOM.has(number)) onRefused?.(error);
  };
  const take: Pool["getConnection"] = (callback) =>
    pool.getConnection((error, connection) => {
      if (error !== null || !adapted.has(connection) || current.has(connection))
        return callback(error, connection);
      connection.destroy();
      return take(callback);
    });
  return {
    retireAll,
    end: (callback) => pool.end(callback),
    getConnection(callback) {
      let isLate = false;
      const timer = setTimeout(() => {
        isLate = true;
        const message = `no database connection became free within ${WAIT_TIMEOUT_MS / 1000} s`;
        callback(new StoreError("STORE_UNAVAILABLE", message), undefined as never);
      }, WAIT_TIMEOUT_MS);
      take((error, connection) => {
        clearTimeout(timer);
        if (isLate) return error === null ? connection.release() : undefined;
        // On failure Kysely looks at the error alone.
        if (error !== null) return callback(error, connection);
        const known = adapted.get(connection) ?? adapt(connection, onError);
        current.add(connection);
        adapted.set(connection, known);
        callback(null, known);
      });
    },
  };
}

function adapt(connection: PoolConnection, onError: (error: unknown) => void): MysqlPoolConnection {
  // A rollback on the closed connection fails too, and its own error would hide this one.
  let timedOut: StoreError | undefined;
  return {
    config: connection.config,
    threadId: connection.threadId ?? 0,
    connect: (callback) => connection.connect((error) => callback?.(error)),
    destroy: () => connection.destroy(),
    release: () => connection.release(),
    query(sql, parameters, callback) {
      const values = parameters as (string | number | null)[];
      const timeout = MIGRATION.test(sql) ? MIGRATION_TIMEOUT_MS : QUERY_TIMEOUT_MS;
      const settle = (error: unknown, result: unknown) => {
        // A late answer would be mistaken for that of the next query.
        if (codeOf(error) === "PROTOCOL_SEQUENCE_TIMEOUT") {
          const message = `the database did not respond within ${timeout / 1000} s`;
          timedOut = new StoreError("STORE_UNAVAILABLE", message, { cause: error });
          connection.destroy();
        }
        onError(error);
        callback?.(timedOut ?? error, result as never);
      };
      const options = { sql, values, timeout };
      // Without values there is nothing to gain from preparing, and some statements cannot be.
      if (values.length === 0) connection.query(options, settle);
      else connection.execute(options, settle);
      return {
        stream: () => {
          throw new Error("no query of this program streams");
        },
      };
    },
  };
}
