// One connection that is checked out of the app's pool, with a bound on every wait.

import { warn } from "../bookmaker/warn.ts";
import { bounded } from "./bounded.ts";
import type { PoolClient, PostgresPool, QueryResult } from "./postgres-pool.ts";

/** The largest timeout that Node has. It overrides the pool's `query_timeout`, which is meant for the app's queries. */
const NEVER_MS = 0x7fffffff;
const LOCK_NOT_AVAILABLE = "55P03";
const IN_FAILED_TRANSACTION = "25P02";
/** The first message of a transaction has the transaction's own timestamp, so this has a row only in an older one. */
const IN_OLDER_TRANSACTION = "select where now() <> statement_timestamp()";

export function isLockTimeout(error: unknown): boolean {
  return codeOf(error) === LOCK_NOT_AVAILABLE;
}

/** @returns undefined unless the error is a response of PostgreSQL */
export function sqlStateOf(error: unknown): string | undefined {
  return Reflect.has(Object(error), "severity") ? String(codeOf(error)) : undefined;
}

function codeOf(error: unknown): unknown {
  return Reflect.get(Object(error), "code");
}

/** Runs `work` on a connection that nobody else uses meanwhile. */
export async function withConnection<Result>(
  pool: PostgresPool,
  work: (connection: Connection) => Promise<Result>,
): Promise<Result> {
  const connection = new Connection(await checkOut(pool));
  try {
    if (connection.mayBeInTransaction()) await connection.refuseOpenTransaction();
    return await work(connection);
  } finally {
    connection.release();
  }
}

async function checkOut(pool: PostgresPool): Promise<PoolClient> {
  const connecting = pool.connect();
  try {
    return await bounded(connecting, "the pool has had no connection to give");
  } catch (error) {
    // A pool cannot withdraw a request, so a late connection goes straight back.
    connecting.then(
      (client) => client.release(),
      () => undefined,
    );
    // A host with several addresses, such as localhost, gives an error for each, and no message of its own.
    throw error instanceof AggregateError ? (error.errors[0] ?? error) : error;
  }
}

/** It never reconnects: after a failure, every further query fails too. */
export class Connection {
  readonly #client: PoolClient & Internals & NoticeSource;
  /** The newest query, until it has settled. */
  #last: Promise<unknown> | undefined;
  #isReleased = false;
  #failure: unknown;

  constructor(client: PoolClient) {
    this.#client = client as PoolClient & NoticeSource;
    client.on("error", this.#close);
  }

  /** Queries run one at a time, in order. @returns the result of the last statement in `text` */
  async query(text: string, values?: unknown[]): Promise<QueryResult> {
    return (await this.queryAll(text, values)).at(-1)!;
  }

  /** @returns the result of each statement in `text` */
  queryAll(text: string, values?: unknown[]): Promise<readonly QueryResult[]> {
    return this.#enqueue(() => this.#send(text, values, isLockTimeout));
  }

  /** Runs statements that may fail, such as those on the app's table. @returns PostgreSQL's error, which leaves the connection open for a rollback */
  attempt(text: string, values?: unknown[]): Promise<readonly QueryResult[] | Error> {
    const isResponse = (error: unknown): boolean => sqlStateOf(error) !== undefined;
    return this.#enqueue(() => this.#send(text, values, isResponse)).catch((error: Error) =>
      isResponse(error) ? error : Promise.reject(error),
    );
  }

  #enqueue(send: () => Promise<readonly QueryResult[]>): Promise<readonly QueryResult[]> {
    const result = this.#last?.then(send, send) ?? send();
    const forget = (): void => {
      if (this.#last === result) this.#last = undefined;
    };
    this.#last = result;
    result.then(forget, forget);
    return result;
  }

  /** @returns PostgreSQL's response, with the notices and warnings that came before it */
  async commit(): Promise<{ readonly command: string; readonly notices: readonly Notice[] }> {
    const notices: Notice[] = [];
    const collect = (notice: Notice): void => void notices.push(notice);
    this.#client.on("notice", collect);
    try {
      return { command: (await this.query("commit")).command, notices };
    } finally {
      this.#client.off("notice", collect);
    }
  }

  /** In a transaction that the app has left open, a read could be stale, and our commit would commit the app's half. */
  async refuseOpenTransaction(): Promise<void> {
    // This also waits for the app's commit, which may still be on its way.
    const isOpen = await this.query(IN_OLDER_TRANSACTION).then(
      ({ rows }) => rows.length > 0,
      (error: Error) => codeOf(error) === IN_FAILED_TRANSACTION || Promise.reject(error),
    );
    if (!isOpen) return;
    const error = new Error("the app has released a connection to the pool without commit or rollback");
    warn(`A connection was closed, which rolls back its transaction, because ${error.message}.`);
    this.#close(error);
    throw error;
  }

  release(closes = false): void {
    if (this.#isReleased) return;
    this.#isReleased = true;
    // A connection that closes may emit further errors.
    if (!closes) this.#client.off("error", this.#close);
    this.#client.release(closes);
  }

  /** @throws why the connection cannot be used any more */
  check(): void {
    if (this.#isReleased) throw this.#failure ?? new Error("the connection is back in the pool");
  }

  /** Before 8.21, `pg` does not show this, so only the server can rule it out. */
  mayBeInTransaction(): boolean {
    return this.#client.getTransactionStatus?.() !== "I";
  }

  async #send(
    text: string,
    values: unknown[] | undefined,
    isHarmless: (error: unknown) => boolean,
  ): Promise<readonly QueryResult[]> {
    this.check();
    const client = this.#client;
    try {
      const query = client.connectionParameters?.query_timeout ? { text, query_timeout: NEVER_MS } : text;
      // A large book may take longer to load than any fixed timeout.
      const bytesRead = () => client.connection?.stream?.bytesRead;
      const results = await bounded(client.query(query, values), "PostgreSQL has not responded", bytesRead);
      return "command" in results ? [results] : results;
    } catch (error) {
      // After any other error, the connection may be lost, or lead to a server that has become read-only.
      if (!isHarmless(error)) this.#close(error);
      throw error;
    }
  }

  readonly #close = (error: unknown): void => {
    this.#failure ??= error;
    this.release(true);
  };
}

/** What a client of `pg` shows beyond its published types. Without it, the pool's own timeout and a fixed one apply. */
interface Internals {
  readonly connectionParameters?: { readonly query_timeout?: unknown };
  readonly connection?: { readonly stream?: { readonly bytesRead?: number } };
}

interface Notice {
  readonly message?: string;
  /** The function in PostgreSQL's source that has sent it. */
  readonly routine?: string;
}

/** Every client of `pg` has this event. The published `PoolClient` cannot demand more than it has so far. */
interface NoticeSource {
  on(event: "notice", listener: (notice: Notice) => void): unknown;
  off(event: "notice", listener: (notice: Notice) => void): unknown;
}
