// MySQL or MariaDB: a connection pool that recovers after an outage.
import { isIP } from "node:net";
import { ConfigError, readPemFile } from "@quorumbook/server-kit";
import {
  CompiledQuery,
  type DatabaseConnection,
  Kysely,
  MysqlDialect,
  type MysqlPool,
  type MysqlPoolConnection,
} from "kysely";
import { createPool, type Pool, type PoolConnection, type PoolOptions } from "mysql2";
import { StoreError } from "../errors.ts";
import { guarded } from "./guard.ts";
import { journaled } from "./journal/journaled.ts";
import { codeOf, DEADLOCK, DUPLICATE, numberOf, READ_ONLY, toStoreError } from "./mysql-errors.ts";
import type { Schema, SqlDatabase } from "./schema.ts";

/** The server answers in a fraction of a millisecond, so ten carry more logins than the processors can hash. */
const CONNECTIONS_MAX = 10;
/** The most requests that may wait for a connection. Further ones are refused at once. */
const WAITING_MAX = 200;
const CONNECT_TIMEOUT_MS = 1_900;
/** The longest wait for a connection. With one query it stays below the 7 s that the entry point waits. */
const WAIT_TIMEOUT_MS = 2_000;
/** After this time the database counts as hung, and the connection is closed. */
const QUERY_TIMEOUT_MS = 4_000;
/** A migration of a large table takes minutes, and a second server waits for its lock. */
const MIGRATION = /^(?:(?:create|alter|drop) |select get_lock)/;
const MIGRATION_TIMEOUT_MS = 3_600_000;
const PARAMETERS: ReadonlySet<string> = new Set(["tls", "tls-ca", "server-key"]);

/**
 * Opens a pool for `mysql://user:password@host:port/database`. Connects at the first query.
 *
 * `?tls=required` or `?tls=off` sets encryption. It is required by default, unless the server is on this machine.
 * `?tls-ca=FILE` names the authority, and asks for encryption on this machine too, where a tunnel may begin. A server
 * given by IP address needs it.
 *
 * Without TLS, MySQL wants the password encrypted to its RSA key. The key is fetched from the server, unless
 * `?server-key=FILE` names it.
 *
 * @throws ConfigError if the URL's parameters make no sense
 */
export function openMysqlDatabase(url: URL): SqlDatabase {
  const pool = createPool(poolOptions(url));
  const queries = new Kysely<Schema>({
    dialect: journaled(new MysqlDialect({ pool: prepared(pool), onCreateConnection: setUp }), "mysql"),
  });
  return {
    queries,
    kind: "mysql",
    isUniqueViolation: (error) => numberOf(error) === DUPLICATE,
    isDeadlock: (error) => numberOf(error) === DEADLOCK,
    toStoreError,
    async close() {
      // Kysely closes the pool only if it has used it; a pool may be ended twice.
      await queries.destroy();
      await new Promise<void>((resolve) => pool.end(() => resolve()));
    },
  };
}

async function setUp(connection: DatabaseConnection): Promise<void> {
  // The queries name the rows that they lock; gap locks would only make them wait for one another.
  await connection.executeQuery(CompiledQuery.raw("set session transaction isolation level read committed"));
}

/** @throws ConfigError if the server would refuse every write: it cannot log statements at READ COMMITTED */
export async function checkMysqlSettings(database: SqlDatabase): Promise<void> {
  const query =
    "show variables where variable_name in ('log_bin', 'binlog_format') and value in ('ON', 'STATEMENT')";
  const { rows } = await guarded(database, () => database.queries.executeQuery(CompiledQuery.raw(query)));
  if (rows.length < 2) return;
  throw new ConfigError("DATABASE_URL", "the database has binlog_format=STATEMENT. Set it to ROW or MIXED");
}

function poolOptions(url: URL): PoolOptions {
  const tls = tlsOptions(url);
  return {
    host: withoutBrackets(url.hostname),
    port: url.port === "" ? 3306 : Number(url.port),
    user: decodeURIComponent(url.username),
    password: decodeURIComponent(url.password),
    database: decodeURIComponent(url.pathname.slice(1)),
    charset: "utf8mb4",
    connectionLimit: CONNECTIONS_MAX,
    queueLimit: WAITING_MAX,
    connectTimeout: CONNECT_TIMEOUT_MS,
    enableKeepAlive: true,
    ...(tls === undefined ? serverKeyOptions(url) : { ssl: tls }),
  };
}

/** Whoever can forge a fetched key can also take over the connection, which has no TLS. A named key keeps the password from them. */
function serverKeyOptions(url: URL): PoolOptions {
  const file = url.searchParams.get("server-key");
  return file === null
    ? { allowPublicKeyRetrieval: true }
    : { serverPublicKey: readPemFile("DATABASE_URL", file) };
}

function tlsOptions(url: URL): (PoolOptions["ssl"] & object) | undefined {
  for (const name of url.searchParams.keys()) {
    if (!PARAMETERS.has(name))
      throw new ConfigError(
        "DATABASE_URL",
        `has the unknown parameter "${name}". Use tls, tls-ca or server-key`,
      );
  }
  const file = url.searchParams.get("tls-ca");
  const tlsMode =
    url.searchParams.get("tls") ?? (file === null && isThisMachine(url.hostname) ? "off" : "required");
  if (tlsMode === "off") return undefined;
  if (tlsMode !== "required") throw new ConfigError("DATABASE_URL", "tls is either required or off");
  if (file === null && isAddress(url.hostname)) {
    // Without a name to check, any certificate of a public authority would pass.
    throw new ConfigError(
      "DATABASE_URL",
      "TLS cannot verify an IP address. Use a host name, or add ?tls-ca=FILE",
    );
  }
  const trust = file === null ? {} : { ca: readPemFile("DATABASE_URL", file) };
  return {
    ...trust,
    minVersion: "TLSv1.2",
    rejectUnauthorized: true,
    // An IP address has no name to check, so the given authority must sign only for the database.
    verifyIdentity: !isAddress(url.hostname),
  };
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, "");
}

function isAddress(host: string): boolean {
  return isIP(withoutBrackets(host)) !== 0;
}

function isThisMachine(host: string): boolean {
  return host === "localhost" || host === "[::1]" || /^127\.\d+\.\d+\.\d+$/.test(host);
}

/** Adapts the pool to Kysely. Queries with values use prepared statements. */
function prepared(pool: Pool): MysqlPool {
  const adapted = new WeakMap<PoolConnection, MysqlPoolConnection>();
  // After a switch-over, open connections stay with the old primary, and only new ones reach its successor. So a refused
  // write retires all connections. Each is closed when its turn comes, which disturbs no running query.
  let current = new WeakSet<PoolConnection>();
  const retireAll = (): void => void (current = new WeakSet());
  const take: Pool["getConnection"] = (callback) =>
    pool.getConnection((error, connection) => {
      if (error !== null || !adapted.has(connection) || current.has(connection))
        return callback(error, connection);
      connection.destroy();
      return take(callback);
    });
  return {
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
        const known = adapted.get(connection) ?? adapt(connection, retireAll);
        current.add(connection);
        adapted.set(connection, known);
        callback(null, known);
      });
    },
  };
}

function adapt(connection: PoolConnection, onReadOnly: () => void): MysqlPoolConnection {
  return {
    config: connection.config,
    threadId: connection.threadId ?? 0,
    connect: (callback) => connection.connect((error) => callback?.(error)),
    destroy: () => connection.destroy(),
    release: () => connection.release(),
    query(sql, parameters, callback) {
      const values = parameters as (string | number | null)[];
      const settle = (error: unknown, result: unknown) => {
        // A late answer would be mistaken for that of the next query.
        if (error !== null && codeOf(error) === "PROTOCOL_SEQUENCE_TIMEOUT") connection.destroy();
        if (READ_ONLY.has(numberOf(error) ?? 0)) onReadOnly();
        callback?.(error, result as never);
      };
      const options = { sql, values, timeout: MIGRATION.test(sql) ? MIGRATION_TIMEOUT_MS : QUERY_TIMEOUT_MS };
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
