// What the storage needs of the library `pg`. The types are structural, so this package does not depend on it.

import { warn } from "../bookmaker/warn.ts";
import { checkObject } from "../kernel/base/arguments.ts";

/** A `Pool` of the library `pg`. */
export interface PostgresPool {
  /** Checks a connection out, which nobody else uses until its `release`. */
  connect(): Promise<PoolClient>;
  /** Reports that an idle connection was lost. */
  on(event: "error", listener: (error: Error) => void): unknown;
  /** Reports each connection that is checked out. */
  on(event: "acquire", listener: (client: PoolClient) => void): unknown;
}

export interface PoolClient {
  query(query: string | { text: string }, values?: unknown[]): Promise<QueryResult | readonly QueryResult[]>;
  /** With true, the pool closes the connection instead of using it again. */
  release(closes?: boolean): void;
  on(event: "error", listener: (error: Error) => void): unknown;
  off(event: "error", listener: (error: Error) => void): unknown;
  listenerCount(event: "error"): number;
  /** "T" or "E" inside a transaction. Older releases of `pg` lack it. */
  getTransactionStatus?(): string | null;
}

export interface QueryResult {
  readonly command: string;
  readonly rowCount: number | null;
  readonly rows: readonly unknown[];
}

const POOL = 'a Pool of the library "pg", such as new Pool({ connectionString })';

/** @throws TypeError */
export function checkPool(pool: unknown): void {
  // An address may hold a password, so the message does not show it.
  if (typeof pool === "string")
    throw new TypeError(`postgresStorage needs ${POOL}, and not the address itself.`);
  if (typeof Reflect.get(Object(pool), "escapeLiteral") === "function")
    throw new TypeError(
      `postgresStorage needs ${POOL}, and not a Client. On a shared connection, another query can roll back a bet. For a single connection, give the Pool max: 1.`,
    );
  checkObject(pool, "The first argument of postgresStorage", POOL, "connect", "on");
}

const guarded = new WeakSet<PostgresPool | PoolClient>();

/**
 * `pg` reports a lost connection as an event, and Node ends the process if nothing listens. The pool emits it for an idle
 * connection, and the client for one that is checked out, also by the app. Queries on that connection fail either way.
 */
export function handleLostConnections(pool: PostgresPool): void {
  if (guarded.has(pool)) return;
  guarded.add(pool);
  // The pool has already dropped that connection.
  pool.on("error", () => undefined);
  pool.on("acquire", (client) => {
    if (guarded.has(client)) return;
    guarded.add(client);
    client.on("error", ({ message }) => {
      if (client.listenerCount("error") === 1)
        warn(`A connection that the app has checked out of its pool was lost: ${message}`);
    });
  });
}
